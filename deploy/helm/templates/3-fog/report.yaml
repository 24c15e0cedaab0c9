{{- if .Values.fog.enabled }}
{{- $pod := dict "root" $ "app" "fog-report" "name" "fog-report" "metricsPort" 8000 "replicas" .Values.fog.report.replicas }}
{{ include "mobilecoin.workload" $pod }}
      containers:
        {{- include "mobilecoin.container" (dict "pod" $pod "name" "fog-report-server") | nindent 8 }}
            - { name: certificates, mountPath: /certs }
          args: [fog-report-server]
          env:
            {{- include "mobilecoin.adminEnv" $pod | nindent 12 }}
            - { name: MC_CHAIN_ID, value: {{ quote .Values.chainId }} }
            - { name: MC_CLIENT_LISTEN_URI, value: "insecure-fog://0.0.0.0:3222/" }
            - { name: MC_SIGNING_CHAIN, value: /certs/tls.crt }
            - { name: MC_SIGNING_KEY, value: /certs/tls.key }
          envFrom:
            - secretRef: { name: recovery-database }
          ports:
            - { name: client, containerPort: 3222 }
          {{- include "mobilecoin.grpcProbes" (dict "port" 3222 "startMinutes" 5) | nindent 10 }}
        {{- include "mobilecoin.sidecars" $pod | nindent 8 }}
      {{- include "mobilecoin.volumes" $pod | nindent 6 }}
        - { name: certificates, secret: { secretName: fog-report-signing-cert } }
---
{{ include "mobilecoin.service" (dict "root" $ "name" $pod.name "ports" (dict "client" 3222)) }}
---
{{ include "mobilecoin.disruptionBudget" $pod }}
{{- end }}
