{{- with .Values.explorer }}
{{- if .enabled }}
{{- $pod := dict "root" $ "app" "explorer" "name" "explorer" "metricsPort" 8000 "disks" (dict "blocks" $.Values.ledger.disk "index" .disk) }}
{{ include "mobilecoin.workload" $pod }}
      shareProcessNamespace: true
      initContainers:
        {{- include "mobilecoin.ledgerSidecars" $pod | nindent 8 }}
      containers:
        {{- include "mobilecoin.container" (dict "pod" $pod "name" "explorer") | nindent 8 }}
            - { name: blocks, mountPath: /blocks }
            - { name: index, mountPath: /index }
          args: [explorer]
          env:
            {{- include "mobilecoin.ledgerEnv" $pod | nindent 12 }}
            {{- include "mobilecoin.peerEnv" $pod | nindent 12 }}
            - { name: MC_CHAIN_ID, value: {{ quote $.Values.chainId }} }
            - { name: MC_INDEX_DB, value: /index/explorer }
            - { name: MC_LISTEN_HOST, value: 0.0.0.0 }
            - { name: MC_EXPLORER_ADMIN_LISTEN_URI, value: "insecure-mca://0.0.0.0:8000/" }
          ports:
            - { name: http, containerPort: 9080 }
            - { name: admin, containerPort: 8000 }
          {{- include "mobilecoin.httpProbes" (dict "port" 9080 "ready" "/health" "startMinutes" 60) | nindent 10 }}
      {{- include "mobilecoin.volumes" $pod | nindent 6 }}
        {{- include "mobilecoin.ledgerVolumes" $pod | nindent 8 }}
---
{{ include "mobilecoin.service" (dict "root" $ "name" $pod.name "ports" (dict "http" 9080)) }}
---
{{- /* The explorer also serves its metrics on the public port. */}}
{{- $rules := list "http-request deny if { path,url_dec -m sub metrics }" }}
{{ include "mobilecoin.ingress" (dict "root" $ "name" $pod.name "host" .host "routes" (dict "/" $pod.name) "port" "http" "rules" $rules) }}
{{- end }}
{{- end }}
