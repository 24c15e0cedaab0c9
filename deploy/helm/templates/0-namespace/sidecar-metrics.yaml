{{- /*
A pod's annotations can name only one port for Prometheus, so each sidecar is announced by an annotated Service. A stalled
sidecar makes its pod unready, so these Services include pods that are not ready.
*/ -}}
{{- $ports := include "mobilecoin.sidecarPorts" . | fromJson }}
{{- $followers := list "ledger-sync" "watcher" }}
{{- range list
  (dict "if" .Values.consensus.nodes "app" "consensus-node" "sidecars" (list "ledger-distribution"))
  (dict "if" .Values.fog.enabled "app" "fog-ingest" "sidecars" $followers)
  (dict "if" .Values.fog.enabled "app" "fog-ledger" "sidecars" $followers)
  (dict "if" .Values.fog.enabled "app" "key-image-store" "sidecars" $followers)
  (dict "if" .Values.explorer.enabled "app" "explorer" "sidecars" $followers)
}}
{{- $app := .app }}
{{- range ternary .sidecars list (not (empty .if)) }}
{{- $port := int (get $ports .) }}
---
apiVersion: v1
kind: Service
{{ include "mobilecoin.metadata" (dict "root" $ "name" (printf "%s-%s-metrics" $app .)) }}
  annotations: { prometheus.io/scrape: "true", prometheus.io/port: "{{ $port }}" }
  {{- with ($.Values.podLabels).network }}
  labels: { network: {{ quote . }} }
  {{- end }}
spec:
  selector: { app: {{ $app }} }
  ports:
    - { name: metrics, port: {{ $port }}, targetPort: {{ $port }} }
  clusterIP: None
  publishNotReadyAddresses: true
{{- end }}
{{- end }}
