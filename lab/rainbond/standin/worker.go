// rbd-worker, and what rbd-api does for applications.
package main

import (
	"crypto/md5"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"
	"time"
)

const apisix = "/apis/apisix.apache.org/v2"

func within(group string, c object, collection string) string {
	return group + "/namespaces/" + str(c, "namespace") + "/" + collection
}

func workloadOf(c object) string { return str(c, "application") + "-" + str(c, "name") }

func isStateful(c object) bool { return strings.HasPrefix(str(c, "type"), "state_") }

func workloadsOf(c object) string {
	if isStateful(c) {
		return within(apps, c, "statefulsets")
	}
	return within(apps, c, "deployments")
}

// regionAPI adds what the console calls. It doesn't retry, and it asks the workers for a component's state.
func regionAPI(mux *http.ServeMux, k *kube) {
	handle(mux, "/v2/build", func(_ *http.Request, c object) (object, error) { return enqueue("builder", c) })
	handle(mux, "/v2/scale", func(_ *http.Request, c object) (object, error) { return enqueue("worker", c) })
	handle(mux, "/v2/stop", func(_ *http.Request, c object) (object, error) {
		c["stop"] = true
		return enqueue("worker", c)
	})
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
		if c["delete"] != true && c["stop"] != true {
			return start(k, c)
		}
		own := "?labelSelector=service_id=" + str(c, "id")
		err := errors.Join(k.remove(workloadsOf(c)+own), k.remove(within(core, c, "services")+own))
		if c["stop"] == true {
			return err
		}
		return errors.Join(err, k.remove(within(core, c, "persistentvolumeclaims")+own))
	})
}

// idOf replaces the random IDs that the real region stores for teams and applications.
func idOf(name string) string { return fmt.Sprintf("%x", md5.Sum([]byte(name))) }

func labelsOf(c object, more object) object {
	more["creator"], more["service_id"], more["service_alias"], more["rainbond_app"] = "Rainbond", c["id"], c["alias"], c["application"]
	more["tenant_name"], more["tenant_id"], more["app_id"] = c["namespace"], idOf(str(c, "namespace")), idOf(str(c, "application"))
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

// start sets no toleration, user, fsGroup or anti-affinity: by default the real worker doesn't either.
func start(k *kube, c object) error {
	container := object{"name": c["name"], "image": c["image"], "imagePullPolicy": "IfNotPresent", "securityContext": object{},
		"resources": object{"limits": object{"memory": "512Mi"}}}
	if c["env"] != nil {
		container["env"] = c["env"]
	}
	if dependencies := str(c, "dependencies"); dependencies != "" {
		container["env"] = append(items(c, "env"), object{"name": "_DEPEND_SERVICE", "value": dependencies})
	}
	pod := object{"containers": []any{container}, "terminationGracePeriodSeconds": 10}
	if login, err := k.get(core + "/namespaces/" + os.Getenv("POD_NAMESPACE") + "/secrets/" + pullSecretName); err == nil {
		pod["imagePullSecrets"] = []any{object{"name": pullSecretName}}
		err = k.apply(within(core, c, "secrets"), object{"apiVersion": "v1", "kind": "Secret", "metadata": object{"name": pullSecretName}, "type": login["type"], "data": login["data"]})
		if err != nil {
			return err
		}
	}
	labels := labelsOf(c, object{"name": c["alias"], "version": c["version"]})
	kind, spec := "Deployment", object{"replicas": num(c, 1, "replicas"), "template": object{"metadata": object{"labels": labels}, "spec": pod},
		"selector": object{"matchLabels": object{"name": c["alias"], "tenant_id": labels["tenant_id"], "service_id": c["id"]}}}
	if isStateful(c) {
		kind, spec["serviceName"] = "StatefulSet", workloadOf(c)
	}
	if c["volume"] != nil {
		container["volumeMounts"] = []any{object{"name": c["claim"], "mountPath": dig(c, "volume", "path")}}
		var err error
		if isStateful(c) {
			spec["volumeClaimTemplates"], err = claimTemplates(k, c)
		} else {
			pod["volumes"] = []any{object{"name": c["claim"], "persistentVolumeClaim": object{"claimName": c["claim"]}}}
			err = ensureClaim(k, c)
		}
		if err != nil {
			return err
		}
	}
	for _, service := range servicesOf(c) {
		if err := k.apply(within(core, c, "services"), service); err != nil {
			return err
		}
	}
	return k.apply(workloadsOf(c), object{"apiVersion": "apps/v1", "kind": kind, "metadata": object{"name": workloadOf(c), "labels": labels}, "spec": spec})
}

func ensureClaim(k *kube, c object) error {
	claims := within(core, c, "persistentvolumeclaims")
	_, err := k.get(claims + "/" + str(c, "claim"))
	if notFound(err) {
		return k.create(claims, claimOf(c))
	}
	return err
}

// claimTemplates reuses those of an existing StatefulSet: they are immutable, and a new one would have another version label.
func claimTemplates(k *kube, c object) (any, error) {
	existing, err := k.get(workloadsOf(c) + "/" + workloadOf(c))
	if notFound(err) {
		return []any{claimOf(c)}, nil
	}
	return dig(existing, "spec", "volumeClaimTemplates"), err
}

func servicesOf(c object) (services []object) {
	add := func(name, kind string, spec object) {
		spec["selector"] = object{"name": c["alias"]}
		spec["ports"] = []any{object{"name": fmt.Sprintf("%s-%v", c["protocol"], c["port"]), "port": c["port"], "protocol": "TCP"}}
		services = append(services, object{"apiVersion": "v1", "kind": "Service", "spec": spec,
			"metadata": object{"name": name, "labels": labelsOf(c, object{"service_type": kind})}})
	}
	if c["inner"] == true {
		add(str(c, "alias"), "inner", object{})
	}
	if isStateful(c) && c["port"] != nil {
		add(workloadOf(c), "stateful", object{"clusterIP": "None", "publishNotReadyAddresses": true})
	}
	return services
}

func stateOf(k *kube, c object) (object, error) {
	workload, err := k.get(workloadsOf(c) + "/" + workloadOf(c))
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
		if str(pod, "metadata", "labels", "version") == str(workload, "metadata", "labels", "version") {
			age = "new_pods"
		}
		if age == "new_pods" && state == "RUNNING" {
			status = "running"
		}
		byAge[age] = append(byAge[age], object{"pod_name": dig(pod, "metadata", "name"), "pod_status": state})
	}
	return object{"status": status, "pods": byAge, "version": str(workload, "metadata", "labels", "version")}, err
}
