{{- with .Values.fog }}
{{- if and .enabled .overseer.enabled }}
{{- $name := .overseer.cluster }}
{{- $uris := list }}
{{- range .ingest.clusters }}
  {{- if eq .name $name }}
    {{- range .replicas | default $.Values.fog.ingest.replicas | int | until }}
      {{- $uris = append $uris (printf "insecure-fog-ingest://%s-%d.%s.%s.svc:3226/" $name . $name $.Release.Namespace) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- if not $uris }}{{ fail (printf "fog.overseer.cluster must name one of fog.ingest.clusters, got %s" $name) }}{{ end }}
{{- /* A cluster must never have two overseers, even during an update. */}}
{{- $pod := dict "root" $ "app" "fog-overseer" "name" "fog-overseer" "metricsPort" 4266 "strategy" "Recreate" }}
{{ include "mobilecoin.workload" $pod }}
      containers:
        {{- include "mobilecoin.container" (dict "pod" $pod "name" "fog-overseer") | nindent 8 }}
          args: [fog-overseer]
          env:
            - { name: MC_OVERSEER_LISTEN_HOST, value: 0.0.0.0 }
            - { name: MC_INGEST_CLUSTER_URIS, value: {{ join "," $uris | quote }} }
            {{- include "mobilecoin.adminTokenEnv" $pod | nindent 12 }}
          envFrom:
            - secretRef: { name: recovery-database }
          ports:
            - { name: admin, containerPort: 4266 }
          {{- include "mobilecoin.httpProbes" (dict "port" 4266 "live" "/status" "ready" "/status" "startMinutes" 5) | nindent 10 }}
      {{- include "mobilecoin.volumes" $pod | nindent 6 }}
{{- end }}
{{- end }}
