{{/*
The parts that all pods share. Unless noted otherwise, each template takes a pod description with these keys:

  root         the chart's root context
  app, name    the values of the `app` and `instance` labels. Selectors are immutable, so these must never change.
  image        optional: the image, if it is not the global one
  enclave      optional: the enclave program
  sealFolder   optional: where a simulated enclave stores its sealing key. It belongs on the volume with the sealed data.
  metricsPort  optional: the port for Prometheus
  spreadBy     optional: the labels of the pods that must not share a machine (default: the app)
*/}}

{{/* Starts a pod template. The caller continues its `spec`. */}}
{{- define "mobilecoin.pod" -}}
{{- $values := .root.Values -}}
{{- $settings := include "mobilecoin.podSettings" . | fromJson -}}
{{- $peers := dict "matchLabels" (.spreadBy | default (dict "app" .app)) -}}
{{- $required := "requiredDuringSchedulingIgnoredDuringExecution" -}}
{{- $apart := dig "podAntiAffinity" $required list $settings.affinity -}}
{{- if not $values.shareMachines -}}
  {{- $apart = prepend $apart (dict "topologyKey" "kubernetes.io/hostname" "labelSelector" $peers) -}}
{{- end -}}
metadata:
  labels: {{- merge (dict "app" .app "instance" .name) $settings.podLabels | toYaml | nindent 4 }}
  {{- with $settings.podAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  affinity: {{- mergeOverwrite $settings.affinity (dict "podAntiAffinity" (dict $required $apart)) | toYaml | nindent 4 }}
  topologySpreadConstraints:
    - { topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway, labelSelector: {{ toJson $peers }} }
  {{- range $key, $value := pick $settings "nodeSelector" "tolerations" }}
  {{- if $value }}
  {{- dict $key $value | toYaml | nindent 2 }}
  {{- end }}
  {{- end }}
  {{- /* If this were omitted, Kubernetes would keep the previous account. */}}
  serviceAccountName: {{ $settings.serviceAccountName | default "default" | quote }}
  {{- with $values.imagePullSecrets }}
  imagePullSecrets:
    {{- range . }}
    - name: {{ quote . }}
    {{- end }}
  {{- end }}
  terminationGracePeriodSeconds: 60
  automountServiceAccountToken: false
  {{- /* Otherwise Kubernetes injects variables such as REDIS_PORT for every Service in the namespace. */}}
  enableServiceLinks: false
  securityContext:
    runAsNonRoot: true
    {{- range $key, $value := $settings.podSecurityContext }}
    {{ $key }}: {{ toJson $value }}
    {{- end }}
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile: { type: RuntimeDefault }
{{- end }}

{{/*
Starts a container that satisfies the restricted pod security profile, and ends inside its `volumeMounts`. Takes `pod` and
`name`, and optionally `usesSgx` and the `cpu` and `memory` to use if the values specify none.
*/}}
{{- define "mobilecoin.container" -}}
{{- $values := .pod.root.Values -}}
{{- $own := get $values.resources (ternary .name "admin" (hasKey $values.resources .name)) -}}
{{- $cpu := $own.cpu | default .cpu | required (printf "resources.%s.cpu is required" .name) -}}
{{- $limits := dict "memory" ($own.memory | default .memory | required (printf "resources.%s.memory is required" .name)) -}}
{{- if and .usesSgx (eq $values.enclaves "sgx") -}}
  {{- /* This request makes the webhook of Intel's device plugin add /dev/sgx_enclave. */ -}}
  {{- $_ := set $limits "sgx.intel.com/epc" "512Ki" -}}
{{- end -}}
- name: {{ .name }}
  image: {{ .pod.image | default $values.image | quote }}
  resources:
    requests: {{ merge (dict "cpu" (toString $cpu)) $limits | toJson }}
    limits: {{ toJson $limits }}
  securityContext:
    allowPrivilegeEscalation: false
    readOnlyRootFilesystem: true
    capabilities: { drop: [ALL] }
  volumeMounts:
    - { name: tmp, mountPath: /tmp }
{{- end }}

{{/*
Probes a gRPC server. Takes `port` and `startMinutes`. The `liveness` service is serving whenever the process responds,
because a restart does not help a server that is loading, full, behind or without a quorum. With `successes`, the pod
is ready only after that many consecutive readiness probes have passed.
*/}}
{{- define "mobilecoin.grpcProbes" -}}
{{- $live := printf "grpc: { port: %d, service: liveness }" .port -}}
{{- $ready := printf "grpc: { port: %d }" .port -}}
{{- with .successes }}{{ $ready = printf "%s, successThreshold: %d" $ready . }}{{ end -}}
{{ include "mobilecoin.probes" (list $live $ready .startMinutes) }}
{{- end }}

{{/* Probes an HTTP server. Takes `port`, `startMinutes`, the `ready` path, and the `live` path if the server has one. */}}
{{- define "mobilecoin.httpProbes" -}}
{{- $get := "httpGet: { port: %d, path: %s }" -}}
{{- $live := printf "tcpSocket: { port: %d }" .port -}}
{{- if .live }}{{ $live = printf $get .port .live }}{{ end -}}
{{ include "mobilecoin.probes" (list $live (printf $get .port .ready) .startMinutes) }}
{{- end }}

{{/* Takes a list of the liveness action, the readiness action and the maximum startup time in minutes. */}}
{{- define "mobilecoin.probes" -}}
startupProbe: { {{ index . 0 }}, periodSeconds: 10, failureThreshold: {{ mul (index . 2) 6 }}, timeoutSeconds: 5 }
livenessProbe: { {{ index . 0 }}, periodSeconds: 30, failureThreshold: 5, timeoutSeconds: 5 }
readinessProbe: { {{ index . 1 }}, periodSeconds: 10, failureThreshold: 2, timeoutSeconds: 5 }
{{- end }}

{{/*
The variable that makes a server's admin API available to its admin sidecar. To change the server's log filter, run this command
in its container: mobilecoin mc-util-grpc-admin-tool --uri insecure-mca://127.0.0.1:8001/ set-rust-log FILTER
*/}}
{{- define "mobilecoin.adminEnv" -}}
- { name: MC_ADMIN_LISTEN_URI, value: "insecure-mca://127.0.0.1:8001/" }
{{- end }}

{{/* The token for calls that change an ingest server's or the overseer's state. No other container gets it. */}}
{{- define "mobilecoin.adminTokenEnv" -}}
- { name: MC_ADMIN_TOKEN, valueFrom: { secretKeyRef: { name: admin-token, key: MC_ADMIN_TOKEN } } }
{{- end }}

{{/* The admin port of each sidecar that follows or publishes the chain, as JSON. */}}
{{- define "mobilecoin.sidecarPorts" -}}
{ "ledger-sync": 8002, "watcher": 8003, "ledger-distribution": 8004 }
{{- end }}

{{/* Ends a sidecar's `env` by opening its admin port. Takes a list of the sidecar's name and its variable. */}}
{{- define "mobilecoin.sidecarAdmin" -}}
{{- $port := get (include "mobilecoin.sidecarPorts" . | fromJson) (index . 0) | int -}}
{{ "  " }}- { name: {{ index . 1 }}, value: "insecure-mca://0.0.0.0:{{ $port }}/" }
ports:
  - { name: admin-{{ $port }}, containerPort: {{ $port }} }
{{- end }}

{{/* The containers that accompany a server: its metrics and admin page, and aesmd on SGX. */}}
{{- define "mobilecoin.sidecars" -}}
{{ include "mobilecoin.container" (dict "pod" . "name" "admin") }}
  args: [admin-http-gateway]
  env:
    - { name: MC_LISTEN_HOST, value: 0.0.0.0 }
    - { name: MC_LISTEN_PORT, value: "8000" }
    - { name: MC_ADMIN_URI, value: "insecure-mca://127.0.0.1:8001/" }
  ports:
    - { name: admin, containerPort: 8000 }
{{- if and .enclave (eq .root.Values.enclaves "sgx") }}
{{ include "mobilecoin.aesmd" . }}
{{- end }}
{{- end }}

{{/* Starts a pod's `volumes`. */}}
{{- define "mobilecoin.volumes" -}}
volumes:
  - { name: tmp, emptyDir: {} }
  {{- if .enclave }}
  {{- include "mobilecoin.enclaveVolumes" . | nindent 2 }}
  {{- end }}
{{- end }}
