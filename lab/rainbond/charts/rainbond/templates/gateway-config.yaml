# Only the keys that the stand-in gateway reads or the installer edits. The name and indentation match upstream's.
apiVersion: v1
kind: ConfigMap
metadata:
  name: apisix-gw-config.yaml
  namespace: {{ .Release.Namespace }}
data:
  config.yaml: |-
    deployment:
      admin:
        allow_admin:
          - 127.0.0.0/24
          - 0.0.0.0/0
        admin_listen:
          port: 9180
    apisix:
      stream_proxy:
        tcp:
          - addr: 6060
          - addr: 7070
          - addr: 8443
          - addr: 8889
