{{- $c := .Values.Cluster }}{{ $r := $c.rainbondImageRepository }}{{ $v := $c.installVersion }}
{{- $image := dict
  "rbd-gateway" (printf "%s/apisix-ingress-controller:v1.8.3@%s/apisix:3.9.1-debian-fix" $r $r)
  "rbd-hub" (printf "%s/registry:2.6.2" $r)
  "rbd-api" (printf "%s/rbd-api:%s" $r $v)
  "rbd-chaos" (printf "%s/rbd-chaos:%s" $r $v)
  "rbd-worker" (printf "%s/rbd-worker:%s" $r $v)
  "rbd-mq" (printf "%s/rbd-mq:%s" $r $v)
  "rbd-monitor" (printf "%s/rbd-monitor:v2.20.0" $r)
  "minio" (printf "%s/minio:RELEASE.2023-10-24T04-42-36Z" $r)
  "local-path-provisioner" (printf "%s/local-path-provisioner:v0.0.30" $r) }}
{{- if include "builtinDatabase" . }}{{ $_ := set $image "rbd-db" (printf "%s/rbd-db:8.0.19" $r) }}{{ end }}
{{- if .Values.Component.rbd_app_ui.enable }}{{ $_ := set $image "rbd-app-ui" (printf "%s/rainbond:%s" $r $v) }}{{ end }}
{{- range $name, $i := $image }}
---
apiVersion: rainbond.io/v1alpha1
kind: RbdComponent
metadata:
  name: {{ $name }}
  namespace: {{ $.Release.Namespace }}
  labels: {belongTo: rainbond-operator, creator: Rainbond, name: {{ $name }}}
spec:
  {{- if eq $name "rbd-chaos" }}{{/* Upstream mounts containerd's folder here, which the stand-in doesn't use. */}}
  volumeMounts:
  - {name: containerdsock, mountPath: /run/containerd}
  volumes:
  - {name: containerdsock, emptyDir: {}}
  {{- end }}
  image: {{ $i | quote }}
  imagePullPolicy: {{ $c.imagePullPolicy }}
  priorityComponent: {{ has $name (list "rbd-gateway" "rbd-hub" "rbd-db" "local-path-provisioner" "minio") }}
  replicas: {{ ternary $c.replicas 1 (has $name (list "rbd-gateway" "rbd-hub" "rbd-chaos" "rbd-worker" "rbd-api")) }}
  {{- if and (eq $name "rbd-app-ui") $.Values.Component.rbd_app_ui.env }}
  env:
  {{- range $.Values.Component.rbd_app_ui.env }}
  - {name: {{ .name | quote }}, value: {{ .value | quote }}}
  {{- end }}
  {{- end }}
{{- end }}
