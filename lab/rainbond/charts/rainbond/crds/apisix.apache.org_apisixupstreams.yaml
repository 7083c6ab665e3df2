---
# Of the lab's stand-in for Rainbond. Field names as upstream's; fields are not checked.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: apisixupstreams.apisix.apache.org}
spec:
  group: apisix.apache.org
  scope: Namespaced
  names: {plural: apisixupstreams, singular: apisixupstream, kind: ApisixUpstream, listKind: ApisixUpstreamList}
  versions:
  - name: v2
    served: true
    storage: true
    subresources: {status: {}}
    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
