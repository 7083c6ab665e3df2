// rbd-worker, and what rbd-api does for applications.
package main

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"time"
)

const apisix = "/apis/apisix.apache.org/v2"

func within(group string, c object, collection string) string {
	return group + "/namespaces/" + str(c, "namespace") + "/" + collection
}

func workloadOf(c object) string { return str(c, "application") + "-" + str(c, "name") }

// regionAPI adds what the console calls. It doesn't retry, and it asks the workers for a component's state.
func regionAPI(mux *http.ServeMux, k *kube) {
	handle(mux, "/v2/build", func(_ *http.Request, c object) (object, error) { return enqueue("builder", c) })
	handle(mux, "/v2/state", func(_ *http.Request, c object) (object, error) {
		return call(&http.Client{Timeout: 5 * time.Second}, "POST", "http://rbd-worker:6535/state", c)
	})
	handle(mux, "/v2/route", func(_ *http.Request, c object) (object, error) {
		return object{}, k.apply(within(apisix, c, "apisixroutes"), object{
			"apiVersion": "apisix.apache.org/v2", "kind": "ApisixRoute",
			"metadata": object{"name": str(c, "host") + "p-ps-s", "labels": object{"creator": "Rainbond", "component_sort": c["alias"]}},
			"spec": object{"ingressClassName": "apisix", "http": []any{object{
				"name": c["alias"], "match": object{"hosts": []any{c["host"]}, "paths": []any{"/*"}},
				"backends": []any{object{"serviceName": c["alias"], "servicePort": c["port"]}}}}},
		})
	})
	handle(mux, "/v2/delete", func(_ *http.Request, c object) (object, error) {
		c["delete"] = true
		if _, err := enqueue("worker", c); err != nil || c["host"] == nil {
			return object{}, err
		}
		return object{}, k.remove(within(apisix, c, "apisixroutes/"+str(c, "host")+"p-ps-s"))
	})
}

func runWorker(k *kube) {
	mux := http.NewServeMux()
	handle(mux, "/state", func(_ *http.Request, c object) (object, error) { return stateOf(k, c) })
	listen(6535, mux)
	consume("worker", 6369, "/worker/health", func(c object) error {
		if c["delete"] != true {
			return start(k, c)
		}
		return errors.Join(k.remove(within(apps, c, "deployments/"+workloadOf(c))), k.remove(within(core, c, "services/"+str(c, "alias"))),
			k.remove(within(core, c, "persistentvolumeclaims")+"?labelSelector=service_id="+str(c, "id")))
	})
}

func labelsOf(c object, more object) object {
	more["creator"], more["service_id"], more["service_alias"], more["rainbond_app"] = "Rainbond", c["id"], c["alias"], c["application"]
	return more
}

// claimOf asks for local-path and ReadWriteOnce whatever the cluster's default class is, as worker/appm/volume/other.go does.
func claimOf(c object) object {
	gib := num(c, 0, "volume", "gib")
	if gib == 0 {
		gib = 10
	}
	return object{"apiVersion": "v1", "kind": "PersistentVolumeClaim",
		"metadata": object{"name": c["claim"], "labels": labelsOf(c, object{"volume_name": dig(c, "volume", "name"), "version": c["version"], "reclaim_policy": "exclusive"})},
		"spec":     object{"storageClassName": "local-path", "accessModes": []any{"ReadWriteOnce"}, "resources": object{"requests": object{"storage": fmt.Sprintf("%dGi", gib)}}}}
}

func start(k *kube, c object) error {
	container := object{"name": c["name"], "image": c["image"], "imagePullPolicy": "IfNotPresent", "resources": object{"limits": object{"memory": "512Mi"}}}
	pod := object{"containers": []any{container}}
	if login, err := k.get(core + "/namespaces/" + os.Getenv("POD_NAMESPACE") + "/secrets/" + pullSecretName); err == nil {
		pod["imagePullSecrets"] = []any{object{"name": pullSecretName}}
		err = k.apply(within(core, c, "secrets"), object{"apiVersion": "v1", "kind": "Secret", "metadata": object{"name": pullSecretName}, "type": login["type"], "data": login["data"]})
		if err != nil {
			return err
		}
	}
	if c["volume"] != nil {
		claims := within(core, c, "persistentvolumeclaims")
		_, err := k.get(claims + "/" + str(c, "claim"))
		if notFound(err) {
			err = k.create(claims, claimOf(c))
		}
		if err != nil {
			return err
		}
		pod["volumes"] = []any{object{"name": c["claim"], "persistentVolumeClaim": object{"claimName": c["claim"]}}}
		container["volumeMounts"] = []any{object{"name": c["claim"], "mountPath": dig(c, "volume", "path")}}
	}
	selector := object{"service_id": c["id"]}
	if c["inner"] == true {
		err := k.apply(within(core, c, "services"), object{"apiVersion": "v1", "kind": "Service", "metadata": object{"name": c["alias"], "labels": labelsOf(c, object{})},
			"spec": object{"selector": selector, "ports": []any{object{"name": "http", "port": c["port"], "protocol": "TCP"}}}})
		if err != nil {
			return err
		}
	}
	labels := labelsOf(c, object{"version": c["version"]})
	return k.apply(within(apps, c, "deployments"), object{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": object{"name": workloadOf(c), "labels": labels},
		"spec": object{"replicas": 1, "selector": object{"matchLabels": selector}, "template": object{"metadata": object{"labels": labels}, "spec": pod}}})
}

func stateOf(k *kube, c object) (object, error) {
	deployment, err := k.get(within(apps, c, "deployments/"+workloadOf(c)))
	if notFound(err) {
		return object{"status": "undeploy", "pods": object{}}, nil
	}
	if err != nil {
		return nil, err
	}
	pods, err := k.list(within(core, c, "pods") + "?labelSelector=service_id=" + str(c, "id"))
	status, byAge := "starting", map[string][]any{"new_pods": nil, "old_pods": nil}
	for _, pod := range pods {
		state, age := "INITIATING", "old_pods"
		if isReady(pod) {
			state = "RUNNING"
		}
		if dig(pod, "metadata", "deletionTimestamp") != nil {
			state = "TEMINATING" // upstream's spelling
		}
		if str(pod, "metadata", "labels", "version") == str(deployment, "metadata", "labels", "version") {
			age = "new_pods"
		}
		if age == "new_pods" && state == "RUNNING" {
			status = "running"
		}
		byAge[age] = append(byAge[age], object{"pod_name": dig(pod, "metadata", "name"), "pod_status": state})
	}
	return object{"status": status, "pods": byAge, "version": str(deployment, "metadata", "labels", "version")}, err
}
