# Only because lab hosts have two processors: Ceph's pods leave them to Rainbond's.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {name: lab-modest-ceph}
spec:
  reinvocationPolicy: Never
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: rook-ceph}}
  mutations:
  - patchType: JSONPatch
    jsonPatch:
      expression: >
        object.spec.containers.transformList(at, each, has(each.resources) && has(each.resources.requests), JSONPatch{op: "add", path: "/spec/containers/%d/resources/requests/cpu".format([at]), value: "1m"})
  - patchType: JSONPatch
    jsonPatch:
      expression: >
        object.spec.?initContainers.orValue([]).transformList(at, each, has(each.resources) && has(each.resources.requests), JSONPatch{op: "add", path: "/spec/initContainers/%d/resources/requests/cpu".format([at]), value: "1m"})
  # Rook's probes start Python. With so small a share of a busy CPU they time out, and the kubelet restarts healthy daemons.
  - patchType: JSONPatch
    jsonPatch:
      expression: >
        object.spec.containers.transformList(at, each, has(each.livenessProbe), JSONPatch{op: "remove", path: "/spec/containers/%d/livenessProbe".format([at])})
  - patchType: JSONPatch
    jsonPatch:
      expression: >
        object.spec.containers.transformList(at, each, has(each.startupProbe), JSONPatch{op: "remove", path: "/spec/containers/%d/startupProbe".format([at])})
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {name: lab-modest-ceph}
spec: {policyName: lab-modest-ceph}
