# On emulated workers, Longhorn's leases would time out, and three of each helper would use all of the CPU.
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
