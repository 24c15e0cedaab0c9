{{- if .Values.consensus.nodes }}
{{- include "mobilecoin.requireFeeKeys" $ }}
{{ include "mobilecoin.disruptionBudget" (dict "root" $ "name" "consensus-node") }}
{{- end }}
{{- $restarted := include "mobilecoin.nodeToRestart" $ }}
{{- range .Values.consensus.nodes }}
{{- $pod := dict "root" $ "app" "consensus-node" "name" .name "image" .image "metricsPort" 8000
  "enclave" "consensus" "sealFolder" "/sealed" "disks" (dict "data" $.Values.consensus.disk) }}
{{- $_ := set $pod "strategy" (eq .name $restarted | ternary "RollingUpdate" "OnDelete") }}
{{- $ledger := "{ name: data, mountPath: /ledger, subPath: ledger }" }}
{{- $peer := print .name "-peer" }}
---
{{ include "mobilecoin.workload" $pod }}
      shareProcessNamespace: true
      initContainers:
        {{- include "mobilecoin.enclaveInit" $pod | nindent 8 }}
        {{- include "mobilecoin.importOrigin" (dict "pod" $pod "ledger" "/ledger" "mount" $ledger) | nindent 8 }}
      containers:
        {{- /* This enclave has no fixed table, so a simulated one gets as much memory as the smallest SGX enclave. */}}
        {{- include "mobilecoin.enclaveContainer" (dict "pod" $pod "name" "consensus-node" "tableBytes" 4294967296 "hostGiB" 2) | nindent 8 }}
            - { name: config, mountPath: /config }
            - {{ $ledger }}
            - { name: data, mountPath: /sealed, subPath: sealed }
          {{- /* An image that would ignore MC_LOST_VOTES and vote immediately rejects the flag. */}}
          args: [consensus-node{{ if .lostVotes }}, --lost-votes{{ end }}]
          env:
            {{- range list "MC_MINTING_TRUST_ROOT" "MC_FEE_SPEND_PUBLIC_KEY" "MC_FEE_VIEW_PUBLIC_KEY" }}
            - { name: {{ . }}, valueFrom: { configMapKeyRef: { name: tokens, key: {{ . }}, optional: true } } }
            {{- end }}
            - { name: MC_CHAIN_ID, value: {{ quote $.Values.chainId }} }
            - { name: MC_BLOCK_VERSION, value: {{ quote $.Values.consensus.blockVersion }} }
            {{- if hasKey $.Values.consensus "haltAtBlock" }}
            - { name: MC_HALT_AT_BLOCK, value: {{ int64 $.Values.consensus.haltAtBlock | quote }} }
            {{- end }}
            {{- if .lostVotes }}
            - { name: MC_LOST_VOTES, value: "true" }
            {{- end }}
            - { name: MC_CLIENT_RESPONDER_ID, value: "{{ .clientHost }}:443" }
            - { name: MC_PEER_RESPONDER_ID, value: "{{ .peerHost }}:443" }
            - { name: MC_CLIENT_LISTEN_URI, value: "insecure-mc://0.0.0.0:3223/" }
            - { name: MC_PEER_LISTEN_URI, value: "insecure-mcp://0.0.0.0:8443/" }
            {{- include "mobilecoin.adminEnv" $pod | nindent 12 }}
            - { name: MC_NETWORK, value: /config/network.toml }
            - { name: MC_TOKENS, value: /config/tokens.json }
            - { name: MC_LEDGER_PATH, value: /ledger }
            - { name: MC_SEALED_BLOCK_SIGNING_KEY, value: /sealed/block-signing-key }
            {{- include "mobilecoin.enclaveEnv" $pod | nindent 12 }}
          envFrom:
            - secretRef: { name: {{ .name }}-msg-signer-key }
            # A node that is behind downloads blocks from the archives of its peers.
            - secretRef: { name: archive-reader }
          ports:
            - { name: client, containerPort: 3223 }
            - { name: peer, containerPort: 8443 }
          {{- include "mobilecoin.grpcProbes" (dict "port" 3223 "startMinutes" 120) | nindent 10 }}
        {{- include "mobilecoin.container" (dict "pod" $pod "name" "ledger-distribution") | nindent 8 }}
            - {{ $ledger }}
            {{- /* A node that cannot unseal its key exits, so operators move the key aside from this container. */}}
            - { name: data, mountPath: /sealed, subPath: sealed }
          args: [ledger-distribution]
          env:
            - { name: MC_LEDGER_PATH, value: /ledger }
            - { name: MC_DEST, value: {{ include "mobilecoin.archiveUrl" $pod | quote }} }
          {{- include "mobilecoin.sidecarAdmin" (list "ledger-distribution" "MC_DISTRIBUTION_ADMIN_LISTEN_URI") | nindent 10 }}
          envFrom:
            - secretRef: { name: archive-writer }
        {{- include "mobilecoin.sidecars" $pod | nindent 8 }}
      {{- include "mobilecoin.volumes" $pod | nindent 6 }}
        - name: config
          projected:
            sources:
              - configMap: { name: {{ .name }}-network }
              - configMap: { name: tokens }
        {{- include "mobilecoin.originVolume" $pod | nindent 8 }}
---
{{ include "mobilecoin.service" (dict "root" $ "name" .name "ports" (dict "client" 3223)) }}
---
{{ include "mobilecoin.service" (dict "root" $ "name" $peer "instance" .name "ports" (dict "peer" 8443) "isForPeers" true) }}
---
{{ include "mobilecoin.ingress" (dict "root" $ "name" (print .name "-client") "host" .clientHost "routes" (dict "/" .name) "port" "client") }}
---
{{ include "mobilecoin.ingress" (dict "root" $ "name" $peer "host" .peerHost "routes" (dict "/" $peer) "port" "peer") }}
{{- end }}
{{- include "mobilecoin.requireChangeableStrategies" $ }}
