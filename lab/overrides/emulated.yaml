# Probes and leader elections would time out in pods that run on emulated workers.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {name: lab-patient-probes}
spec:
  reinvocationPolicy: Never
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
    namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: In, values: [longhorn-system, rbd-system]}]}
  matchConditions:
  - {name: emulated, expression: 'request.namespace == "longhorn-system" || object.metadata.?labels.name.orValue("") in ["rbd-hub", "minio", "rbd-monitor"]'}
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
