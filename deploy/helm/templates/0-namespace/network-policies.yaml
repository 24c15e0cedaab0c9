{{- /*
Denies all incoming connections except those that the deployment needs. Status calls and the object store's internal ports
are unauthenticated. The policies do not affect probes or `kubectl exec`. Only the overseer may reach an ingest server's client
port, so a command that needs several of them, such as fog-rotate-key, runs outside the cluster with `kubectl port-forward`.
*/ -}}
{{- $controller := include "mobilecoin.fromNamespace" .Values.ingress.namespace }}
{{- $monitoring := include "mobilecoin.fromNamespace" .Values.monitoringNamespace }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "mobilecoin.metadata" (dict "root" $ "name" "deny-by-default" "keep" true) }}
  {{- /* Pods keep running for a while after `helm uninstall`, and their ports must stay closed. */}}
spec:
  policyTypes: [Ingress]
  podSelector: {}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "mobilecoin.metadata" (dict "root" $ "name" "metrics") }}
spec:
  policyTypes: [Ingress]
  podSelector: {}
  ingress:
    - from:
        - {{ $monitoring }}
      ports:
        - port: admin
        {{- /* Not every network plugin resolves the port names of init containers. */}}
        {{- range include "mobilecoin.sidecarPorts" $ | fromJson }}
        - port: {{ int . }}
        {{- end }}

{{- $fog := .Values.fog }}
{{- $databaseClients := list "fog-ingest" "fog-report" "fog-view-store" "fog-overseer" "recovery-database-migrations" "recovery-database-backup" }}
{{- $archiveClients := list "consensus-node" "fog-ingest" "fog-ledger" "key-image-store" "wallet-service" "explorer" }}
{{- range list
  (dict "if" .Values.consensus.nodes "app" "consensus-node" "ports" "client peer" "from" $controller)
  (dict "if" $fog.enabled "app" "fog-report" "ports" "client" "from" $controller)
  (dict "if" $fog.enabled "app" "fog-view" "ports" "client" "from" $controller)
  (dict "if" $fog.enabled "app" "fog-ledger" "ports" "client" "from" $controller)
  (dict "if" $fog.enabled "app" "fog-view-store" "ports" "client" "from" (include "mobilecoin.fromApps" (list "fog-view")))
  (dict "if" $fog.enabled "app" "key-image-store" "ports" "client" "from" (include "mobilecoin.fromApps" (list "fog-ledger")))
  (dict "if" .Values.postgres.enabled "app" "recovery-database" "ports" "postgres" "from" (include "mobilecoin.fromApps" $databaseClients))
  (dict "if" .Values.objectStore.enabled "app" "object-store" "ports" "s3" "from" (include "mobilecoin.fromApps" $archiveClients))
  (dict "if" .Values.gateway.enabled "app" "gateway" "ports" "http" "from" $controller)
  (dict "if" .Values.explorer.enabled "app" "explorer" "ports" "http" "from" $controller)
}}
{{- if .if }}
---
{{ include "mobilecoin.policy" (dict "root" $ "name" .app) }}
    - from:
        - {{ .from }}
      ports:
        {{- range splitList " " .ports }}
        - port: {{ . }}
        {{- end }}
{{- end }}
{{- end }}

{{- if $fog.enabled }}
{{- range $fog.ingest.clusters }}
{{- $labels := dict "app" "fog-ingest" "instance" .name }}
---
{{ include "mobilecoin.policy" (dict "root" $ "name" .name "labels" $labels "keep" true) }}
    - from:
        - podSelector: { matchLabels: {{ toJson $labels }} }
      ports: [{ port: peer }]
    {{- if and $fog.overseer.enabled (eq .name $fog.overseer.cluster) }}
    - from:
        - {{ include "mobilecoin.fromApps" (list "fog-overseer") }}
      ports: [{ port: client }]
    {{- end }}
{{- end }}
{{- end }}

{{- with .Values.walletService }}
{{- /* A rule with no clients would allow all of them. */}}
{{- if and .enabled (or .clients .metrics) }}
---
{{ include "mobilecoin.policy" (dict "root" $ "name" "wallet-service") }}
    - from:
        {{- range .clients }}
        - {{ include "mobilecoin.fromNamespace" .namespace }}
          podSelector: { matchLabels: {{ toJson .podLabels }} }
        {{- end }}
        {{- if .metrics }}
        - {{ $monitoring }}
        {{- end }}
      ports: [{ port: api }]
{{- end }}
{{- end }}
