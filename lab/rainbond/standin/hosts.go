// The name goodrain.me in the hosts file of every node, as the operator of 6.x writes it: a line is added when it isn't there, and
// none is ever taken out.
package main

import (
	"os"
	"slices"
	"strings"
)

func addHost(file, ip string) {
	line := ip + " goodrain.me"
	text, err := os.ReadFile(file)
	if err != nil {
		fail("%v", err)
	}
	if slices.Contains(strings.Split(string(text), "\n"), line) {
		return
	}
	f, err := os.OpenFile(file, os.O_APPEND|os.O_WRONLY, 0)
	if err != nil {
		fail("%v", err)
	}
	if _, err := f.WriteString(line + "\n"); err != nil {
		fail("%v", err)
	}
	f.Close()
}

// hostsJob runs on all nodes when the operator starts, and whenever a new node becomes Ready, like upstream's NodeReconciler.
// Nodes are compared by UID, because a replacement can have the name of the lost node.
func (o *operator) hostsJob(c object) error {
	const name = "hosts-job"
	var added []string
	for _, n := range o.nodes {
		if uid := str(n, "metadata", "uid"); isReady(n) && !slices.Contains(o.seenNodes, uid) {
			added = append(added, uid)
		}
	}
	if len(added) == 0 {
		return nil
	}
	// A Job can't be run again or updated.
	if err := o.k.remove(o.path("jobs") + "/" + name); err != nil {
		return err
	}
	labels := object{"belongTo": "rainbond-operator", "creator": "Rainbond", "name": "rbd-hub", "rainbond.io/hosts-job": "true"}
	image := str(o.cluster, "spec", "rainbondImageRepository") + "/alpine:3"
	err := o.k.apply(o.path("jobs"), object{"apiVersion": "batch/v1", "kind": "Job", "metadata": o.meta(c, name), "spec": object{
		"ttlSecondsAfterFinished": 60, "parallelism": len(o.nodes), "completions": len(o.nodes), "backoffLimit": 0,
		"template": object{"metadata": object{"labels": labels}, "spec": object{
			"restartPolicy": "OnFailure", "tolerations": []any{object{"operator": "Exists"}},
			"affinity": object{"podAntiAffinity": object{"requiredDuringSchedulingIgnoredDuringExecution": []any{
				object{"topologyKey": "kubernetes.io/hostname", "labelSelector": object{"matchLabels": object{"rainbond.io/hosts-job": "true"}}}}}},
			"containers": []any{object{"name": name, "image": image, "imagePullPolicy": "IfNotPresent",
				"command":      []any{"/standin", "add-host", "/etc/hosts", o.innerEntry()},
				"volumeMounts": []any{object{"name": "hosts", "mountPath": "/etc/hosts"}}}},
			"volumes": []any{object{"name": "hosts", "hostPath": object{"path": "/etc/hosts"}}},
		}},
	}})
	if err == nil {
		o.seenNodes = append(o.seenNodes, added...)
	}
	return err
}
