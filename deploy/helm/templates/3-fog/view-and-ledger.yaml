{{- /* Fog view and Fog ledger each consist of wallet-facing routers and one store per block range. */ -}}
{{- if .Values.fog.enabled }}
{{- $fog := .Values.fog }}
{{- range $kind := list
  (dict "name" "fog-view" "store" "fog-view-store" "port" 3225 "shardsVariable" "MC_VIEW_SHARD_URIS" "bytesPerEntry" 620 "values" $fog.view)
  (dict "name" "fog-ledger" "store" "key-image-store" "port" 3228 "shardsVariable" "MC_KEY_IMAGE_SHARD_URIS" "bytesPerEntry" 170 "values" $fog.ledger "hasLedger" true)
}}
{{- $tableBytes := mul .values.capacity .bytesPerEntry }}
{{- if gt (int .values.partitions) 1 }}
  {{- /* Partitions are padded by 6%, and each thread gets an allowance of 64 MiB. */}}
  {{- $tableBytes = addf (mulf $tableBytes 1.06) (mul .values.partitions 67108864) }}
{{- end }}
{{- $servers := list (dict "app" .name "name" .name "command" (print .name "-router") "replicas" .values.routers "tableBytes" 0) }}
{{- $uris := list }}
{{- range $index, $blocks := $fog.shards }}
  {{- $name := printf "%s-%d" $kind.store $index }}
  {{- $servers = append $servers (dict "app" $kind.store "name" $name "command" $kind.store "blocks" $blocks "tableBytes" $tableBytes "cpu" $kind.values.partitions) }}
  {{- $uris = append $uris (printf "insecure-%s://%s:%d/?sharding_strategy=%s" $kind.store $name $kind.port $blocks) }}
{{- end }}
---
{{ include "mobilecoin.disruptionBudget" (dict "root" $ "name" .name) }}
{{- range $servers }}
{{- $pod := dict "root" $ "app" .app "name" .name "replicas" .replicas "metricsPort" 8000 "enclave" $kind.name }}
{{- if $kind.hasLedger }}{{ $_ := set $pod "disks" (dict "blocks" $.Values.ledger.disk) }}{{ end }}
---
{{ include "mobilecoin.workload" $pod }}
      {{- if $kind.hasLedger }}
      shareProcessNamespace: true
      initContainers:
        {{- include "mobilecoin.enclaveInit" $pod | nindent 8 }}
        {{- include "mobilecoin.ledgerSidecars" $pod | nindent 8 }}
      {{- else if eq $.Values.enclaves "simulated" }}
      initContainers:
        {{- include "mobilecoin.enclaveInit" $pod | nindent 8 }}
      {{- end }}
      containers:
        {{- include "mobilecoin.enclaveContainer" (dict "pod" $pod "name" .command "tableBytes" .tableBytes "cpu" .cpu) | nindent 8 }}
            {{- if $kind.hasLedger }}
            - { name: blocks, mountPath: /blocks }
            {{- end }}
          args: [{{ .command }}]
          env:
            {{- include "mobilecoin.adminEnv" $pod | nindent 12 }}
            {{- if $kind.hasLedger }}
            {{- include "mobilecoin.ledgerEnv" $pod | nindent 12 }}
            {{- end }}
            - { name: MC_CHAIN_ID, value: {{ quote $.Values.chainId }} }
            - { name: MC_CLIENT_LISTEN_URI, value: "insecure-{{ .app }}://0.0.0.0:{{ $kind.port }}/" }
            {{- if .blocks }}
            - { name: MC_CLIENT_RESPONDER_ID, value: "{{ .name }}:{{ $kind.port }}" }
            - { name: MC_SHARDING_STRATEGY, value: {{ quote .blocks }} }
            - { name: MC_OMAP_CAPACITY, value: {{ int64 $kind.values.capacity | quote }} }
            - { name: MC_PARTITIONS, value: {{ quote $kind.values.partitions }} }
            {{- else }}
            - { name: MC_CLIENT_RESPONDER_ID, value: "{{ $fog.host }}:443" }
            - { name: {{ $kind.shardsVariable }}, value: {{ join "," $uris | quote }} }
            {{- end }}
            {{- include "mobilecoin.enclaveEnv" $pod | nindent 12 }}
          {{- if and .blocks (not $kind.hasLedger) }}
          envFrom:
            - secretRef: { name: recovery-database }
          {{- end }}
          ports:
            - { name: client, containerPort: {{ $kind.port }} }
          {{- include "mobilecoin.grpcProbes" (dict "port" $kind.port "startMinutes" 120) | nindent 10 }}
        {{- include "mobilecoin.sidecars" $pod | nindent 8 }}
      {{- include "mobilecoin.volumes" $pod | nindent 6 }}
        {{- if $kind.hasLedger }}
        {{- include "mobilecoin.ledgerVolumes" $pod | nindent 8 }}
        {{- end }}
---
{{ include "mobilecoin.service" (dict "root" $ "name" .name "ports" (dict "client" $kind.port)) }}
{{- end }}
{{- end }}
{{- end }}
