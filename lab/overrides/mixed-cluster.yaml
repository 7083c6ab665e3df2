# For Rainbond on a cluster whose control plane is a container and whose workers are emulated: only pods that mount a volume run on the workers.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {name: lab-in-container}
spec:
  reinvocationPolicy: Never
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
  matchConditions:
  - name: needs-no-worker
    expression: >
      !has(object.spec.nodeName) && (
        request.namespace == "rbd-system" && object.metadata.?ownerReferences[?0].kind.orValue("") == "ReplicaSet" && object.metadata.?labels.name.orValue("") != "rbd-hub" ||
        "service_alias" in object.metadata.?labels.orValue({}) && !object.spec.?volumes.orValue([]).exists(each, has(each.persistentVolumeClaim)) ||
        object.metadata.?labels[?"k8s-app"].orValue("") == "kube-dns" ||
        object.metadata.?labels.app.orValue("") == "longhorn-driver-deployer" ||
        "recurring-job.longhorn.io" in object.metadata.?labels.orValue({}))
  mutations:
  - patchType: JSONPatch
    jsonPatch:
      expression: >
        [JSONPatch{op: "add", path: "/spec/nodeSelector", value: {"node-role.kubernetes.io/control-plane": ""}},
         JSONPatch{op: "add", path: "/spec/tolerations", value: [{"operator": "Exists"}]}]
  # The console's migrations are too slow under emulation, so it runs without its claim.
  - patchType: JSONPatch
    jsonPatch:
      expression: >
        object.spec.?volumes.orValue([]).transformList(at, each, has(each.persistentVolumeClaim),
          JSONPatch{op: "remove", path: "/spec/volumes/%d/persistentVolumeClaim".format([at])})
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {name: lab-in-container}
spec: {policyName: lab-in-container}
