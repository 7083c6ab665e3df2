# On an emulated worker, Longhorn's probes and leader elections would time out.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {name: lab-patient-probes}
spec:
  reinvocationPolicy: Never
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: longhorn-system}}
  mutations:
  - patchType: JSONPatch
    jsonPatch:
      expression: >
        object.spec.containers.transformList(at, each, has(each.livenessProbe), JSONPatch{op: "remove", path: "/spec/containers/%d/livenessProbe".format([at])})
  - patchType: JSONPatch
    jsonPatch:
      expression: >
        object.spec.containers.transformList(at, each, has(each.startupProbe), JSONPatch{op: "remove", path: "/spec/containers/%d/startupProbe".format([at])})
  - patchType: JSONPatch
    jsonPatch:
      expression: >
        object.spec.containers.transformList(at, each, has(each.readinessProbe), JSONPatch{op: "add", path: "/spec/containers/%d/readinessProbe/timeoutSeconds".format([at]), value: 120})
  - patchType: JSONPatch
    jsonPatch:
      expression: >
        object.spec.containers.transformList(at, each, has(each.readinessProbe), JSONPatch{op: "add", path: "/spec/containers/%d/readinessProbe/periodSeconds".format([at]), value: 30})
  - patchType: JSONPatch
    jsonPatch:
      expression: >
        object.spec.containers.transformList(at, each, has(each.readinessProbe), JSONPatch{op: "add", path: "/spec/containers/%d/readinessProbe/failureThreshold".format([at]), value: 20})
  - patchType: JSONPatch
    jsonPatch:
      expression: >
        object.spec.containers.transformList(at, each, "--leader-election" in each.?args.orValue([]), JSONPatch{op: "add", path: "/spec/containers/%d/args/-".format([at]), value: "--leader-election=false"})
  - patchType: JSONPatch
    jsonPatch:
      expression: >
        object.spec.containers.transformList(at, each, !each.?resources.requests.hasValue() && each.name != "longhorn-manager", JSONPatch{op: "add", path: "/spec/containers/%d/resources".format([at]), value: {"requests": {"cpu": "30m"}}})
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {name: lab-patient-probes}
spec: {policyName: lab-patient-probes}
---
# Three of each helper would use all of the CPU.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {name: lab-one-of-each}
spec:
  reinvocationPolicy: Never
  matchConstraints:
    resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [deployments]}]
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: longhorn-system}}
  mutations:
  - patchType: JSONPatch
    jsonPatch:
      expression: '[JSONPatch{op: "add", path: "/spec/replicas", value: object.metadata.name in ["longhorn-ui", "csi-resizer", "csi-snapshotter"] ? 0 : 1}]'
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {name: lab-one-of-each}
spec: {policyName: lab-one-of-each}
---
# A shared volume's lease of 7 s would expire.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {name: lab-long-leases}
spec:
  reinvocationPolicy: Never
  matchConstraints:
    resourceRules: [{apiGroups: [coordination.k8s.io], apiVersions: [v1], operations: [CREATE], resources: [leases]}]
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: longhorn-system}}
  matchConditions: [{name: of-a-volume, expression: 'object.metadata.name.startsWith("pvc-")'}]
  mutations:
  - patchType: JSONPatch
    jsonPatch: {expression: '[JSONPatch{op: "add", path: "/spec/leaseDurationSeconds", value: 35}]'}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {name: lab-long-leases}
spec: {policyName: lab-long-leases}
