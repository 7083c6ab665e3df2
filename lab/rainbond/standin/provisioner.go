// A provisioner of hostPath volumes: shared (one folder that every host has) or local (pinned to the first consumer's host).
package main

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

func runProvisioner(k *kube, class, provisioner, folder string, shared bool) {
	http.HandleFunc("/healthz", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintln(w, "ok") })
	go func() { fail("%v", http.ListenAndServe(":8081", nil)) }()
	say("class %s in %s", class, folder)
	for last := ""; ; time.Sleep(700 * time.Millisecond) {
		err := provision(k, class, provisioner, folder, shared)
		if err == nil {
			last = ""
		} else if err.Error() != last {
			last = err.Error()
			say("%v", err)
		}
	}
}

// createLikeLonghorn imitates a new ext4 file system. Longhorn's share manager makes a ReadWriteMany volume writable by all.
func createLikeLonghorn(path string, accessModes []string) error {
	mode := os.FileMode(0o755)
	if slices.Contains(accessModes, "ReadWriteMany") {
		mode = 0o777
	}
	return errors.Join(os.MkdirAll(filepath.Join(path, "lost+found"), 0o700), os.Chmod(path, mode))
}

// createOnNode makes an empty folder with mode 0777 by a helper pod, as Rainbond's local-path does. Call it until it returns true.
func createOnNode(k *kube, node, volume, path string) (bool, error) {
	pods, name := core+"/namespaces/"+os.Getenv("POD_NAMESPACE")+"/pods", "helper-pod-create-"+volume
	helper, err := k.get(pods + "/" + name)
	if phase := str(helper, "status", "phase"); phase == "Succeeded" || phase == "Failed" {
		return phase == "Succeeded", k.remove(pods + "/" + name)
	}
	if !notFound(err) {
		return false, err
	}
	self, err := k.get(pods + "/" + os.Getenv("POD_NAME"))
	if err != nil {
		return false, err
	}
	image, parent := filepath.Dir(str(items(self, "spec", "containers")[0], "image"))+"/alpine:3", filepath.Dir(path)
	return false, k.create(pods, object{"apiVersion": "v1", "kind": "Pod", "metadata": object{"name": name}, "spec": object{
		"nodeName": node, "restartPolicy": "Never", "tolerations": []any{object{"operator": "Exists"}},
		"containers": []any{object{"name": "helper-pod", "image": image, "command": []any{"mkdir", "-m", "0777", "-p", path},
			"volumeMounts": []any{object{"name": "data", "mountPath": parent}}}},
		"volumes": []any{object{"name": "data", "hostPath": object{"path": parent, "type": "DirectoryOrCreate"}}},
	}})
}

func provision(k *kube, class, provisioner, folder string, shared bool) error {
	claims, err := k.list(core + "/persistentvolumeclaims")
	if err != nil {
		return err
	}
	volumes, err := k.list(core + "/persistentvolumes")
	if err != nil {
		return err
	}
	for _, c := range claims {
		node := str(c, "metadata", "annotations", "volume.kubernetes.io/selected-node")
		if str(c, "spec", "storageClassName") != class || str(c, "status", "phase") != "Pending" || str(c, "spec", "volumeName") != "" || (!shared && node == "") {
			continue
		}
		ns, name, uid := str(c, "metadata", "namespace"), str(c, "metadata", "name"), str(c, "metadata", "uid")
		volume := "pvc-" + uid
		if slices.ContainsFunc(volumes, func(v object) bool { return str(v, "metadata", "name") == volume }) {
			continue
		}
		path := filepath.Join(folder, volume+"_"+ns+"_"+name)
		ready := true
		if shared {
			err = createLikeLonghorn(path, texts(c, "spec", "accessModes"))
		} else {
			ready, err = createOnNode(k, node, volume, path)
		}
		if err != nil {
			return err
		}
		if !ready {
			continue
		}
		spec := object{
			"capacity": dig(c, "spec", "resources", "requests"), "accessModes": dig(c, "spec", "accessModes"),
			"persistentVolumeReclaimPolicy": "Delete", "storageClassName": class, "volumeMode": "Filesystem",
			"hostPath": object{"path": path, "type": "DirectoryOrCreate"},
			"claimRef": object{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "namespace": ns, "name": name, "uid": uid},
		}
		if !shared {
			spec["nodeAffinity"] = object{"required": object{"nodeSelectorTerms": []any{object{"matchExpressions": []any{
				object{"key": "kubernetes.io/hostname", "operator": "In", "values": []any{node}}}}}}}
		}
		err := k.apply(core+"/persistentvolumes", object{"apiVersion": "v1", "kind": "PersistentVolume", "spec": spec,
			"metadata": object{"name": volume, "annotations": object{"pv.kubernetes.io/provisioned-by": provisioner}}})
		if err != nil {
			return err
		}
		say("%s/%s: %s", ns, name, volume)
	}
	for _, v := range volumes {
		if str(v, "metadata", "annotations", "pv.kubernetes.io/provisioned-by") != provisioner || str(v, "status", "phase") != "Released" || dig(v, "metadata", "deletionTimestamp") != nil {
			continue
		}
		path := filepath.Clean(str(v, "spec", "hostPath", "path"))
		if shared && strings.HasPrefix(path, filepath.Clean(folder)+"/pvc-") {
			if err := os.RemoveAll(path); err != nil { // works where this pod has the folder
				say("%v", err)
			}
		}
		if err := k.remove(core + "/persistentvolumes/" + str(v, "metadata", "name")); err != nil {
			return err
		}
		say("%s is gone", str(v, "metadata", "name"))
	}
	return nil
}
