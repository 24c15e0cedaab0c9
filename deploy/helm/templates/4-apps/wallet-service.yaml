{{- with .Values.walletService }}
{{- if .enabled }}
{{- $pod := dict "root" $ "app" "wallet-service" "name" "wallet-service" "metricsPort" (and .metrics 9090)
  "disks" (dict "blocks" $.Values.ledger.disk "wallet" .disk) }}
{{ include "mobilecoin.workload" $pod }}
      initContainers:
        {{- include "mobilecoin.container" (dict "pod" $pod "name" "check-secrets") | nindent 8 }}
          # The service treats an empty passphrase as no encryption, and older images start without an API key.
          command: [sh, -c, ': "${MC_API_KEY:?set it in the wallet-service Secret}" "${MC_PASSWORD:?set it in the wallet-service Secret}"']
          envFrom:
            - secretRef: { name: wallet-service }
        {{- include "mobilecoin.importOrigin" (dict "pod" $pod) | nindent 8 }}
      containers:
        {{- include "mobilecoin.container" (dict "pod" $pod "name" "wallet-service") | nindent 8 }}
            - { name: blocks, mountPath: /blocks }
            - { name: wallet, mountPath: /wallet }
            - { name: network, mountPath: /config }
          args: [wallet-service, --no-mobilecoind]
          env:
            - { name: MC_WALLET_NETWORK, value: /config/wallets.json }
            - { name: MC_CHAIN_ID, value: {{ quote $.Values.chainId }} }
            - { name: MC_WALLET_DB, value: /wallet/store }
            - { name: MC_LISTEN_HOST, value: 0.0.0.0 }
            {{- include "mobilecoin.syncEnv" $pod | nindent 12 }}
          envFrom:
            - secretRef: { name: wallet-service }
            - secretRef: { name: archive-reader }
          ports:
            - { name: api, containerPort: 9090 }
          {{- /* Older images lack /active, and this Service has no second pod to prefer. /ready would block cancellations in an outage. */}}
          {{- include "mobilecoin.httpProbes" (dict "port" 9090 "live" "/live" "ready" "/live" "startMinutes" 60) | nindent 10 }}
      {{- include "mobilecoin.volumes" $pod | nindent 6 }}
        - { name: network, configMap: { name: wallets } }
        {{- include "mobilecoin.originVolume" $pod | nindent 8 }}
---
{{ include "mobilecoin.service" (dict "root" $ "name" $pod.name "ports" (dict "api" 9090)) }}
{{- end }}
{{- end }}
