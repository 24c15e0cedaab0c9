{{- /*
Fog view and Fog ledger each consist of wallet-facing routers and one store workload per block range. A replicated store is a
StatefulSet, which replaces one pod at a time and waits until it is ready. Routers list each of its pods.

A single store shares no machine with a store of the same kind, so its replicas need spare machines while it still runs. Its
routers have its range in their URI, so an upgrade that adds replicas must leave `fog.shards` unchanged.
*/ -}}
{{- if .Values.fog.enabled }}
{{- $fog := .Values.fog }}
{{- range $kind := list
  (dict "name" "fog-view" "store" "fog-view-store" "port" 3225 "shardsVariable" "MC_VIEW_SHARD_URIS" "bytesPerEntry" 620 "values" $fog.view)
  (dict "name" "fog-ledger" "store" "key-image-store" "port" 3228 "shardsVariable" "MC_KEY_IMAGE_SHARD_URIS" "bytesPerEntry" 170 "values" $fog.ledger "hasLedger" true)
}}
{{- $entryBytes := .bytesPerEntry }}
{{- $share := div .values.capacity .values.partitions }}
{{- if and (eq .name "fog-view") (gt $share 7500000) (gt (int64 .values.capacity) 13000000) }}
  {{- /* A view partition has stripes from about here. In a smaller store, the base allowance covers a second one. */}}
  {{- $entryBytes = le $share 13000000 | ternary 720 (le $share 24000000 | ternary 840 (le $share 32000000 | ternary 980 1320)) }}
{{- end }}
{{- $tableBytes := mul .values.capacity $entryBytes }}
{{- if gt (int .values.partitions) 1 }}
  {{- /* Partitions are padded by 6%, and each thread gets an allowance of 64 MiB. */}}
  {{- $tableBytes = addf (mulf $tableBytes 1.06) (mul .values.partitions 67108864) }}
{{- end }}
{{- /* This converts off to 0, whether YAML has read it as a string or as false. */}}
{{- $outputs := .values.obliviousOutputs | default 0 | int64 }}
{{- $outputBytes := mul $outputs 680 }}
{{- if and $outputs (eq $.Values.enclaves "sgx") }}
  {{- /* Routers and stores share one manifest, which has room for both maps and 3 GiB for the runtime. */}}
  {{- $needed := divf (addf $tableBytes $outputBytes) 1073741824 | ceil | int | add 3 }}
  {{- $size := get $.Values.sgx.enclaveGiB .name | int }}
  {{- if gt $needed $size }}
    {{- fail (printf "fog.ledger.obliviousOutputs needs an enclave of at least %d GiB, but sgx.enclaveGiB.%s is %d: sign the enclave with --oblivious-outputs %d, and set its size" $needed .name $size $outputs) }}
  {{- end }}
{{- end }}
{{- $servers := list (dict "app" .name "name" .name "command" (print .name "-router") "replicas" .values.routers "tableBytes" $outputBytes) }}
{{- $replicas := .values.storeReplicas | default 1 | int }}
{{- $uris := list }}
{{- range $index, $blocks := $fog.shards }}
  {{- $name := printf "%s-%d" $kind.store $index }}
  {{- $servers = append $servers (dict "app" $kind.store "name" $name "command" $kind.store "blocks" $blocks "tableBytes" $tableBytes "cpu" $kind.values.partitions
    "replicas" $replicas "isReplicated" (gt $replicas 1)) }}
  {{- if gt $replicas 1 }}
    {{- /* Without a range in the URI, a router follows the range that each pod reports, so a rolling update can change it. */}}
    {{- range until $replicas }}{{ $uris = append $uris (printf "insecure-%s://%s-%d:%d/" $kind.store $name . $kind.port) }}{{ end }}
  {{- else }}
    {{- $uris = append $uris (printf "insecure-%s://%s:%d/?sharding_strategy=%s" $kind.store $name $kind.port $blocks) }}
  {{- end }}
{{- end }}
---
{{ include "mobilecoin.disruptionBudget" (dict "root" $ "name" .name) }}
{{- range $servers }}
{{- $pod := dict "root" $ "app" .app "name" .name "replicas" .replicas "metricsPort" 8000 "enclave" $kind.name }}
{{- if $kind.hasLedger }}{{ $_ := set $pod "disks" (dict "blocks" $.Values.ledger.disk) }}{{ end }}
{{- $probes := dict "port" $kind.port "startMinutes" 120 }}
{{- if .isReplicated }}
  {{- $labels := dict "app" .app "instance" .name }}
  {{- $_ := set $pod "isNamed" true }}
  {{- $_ := set $pod "spreadBy" $labels }}
  {{- /* The second probe gives routers time to notice a replica before an update or a drain stops the next one. */}}
  {{- $_ := set $probes "successes" 2 }}
---
{{ include "mobilecoin.disruptionBudget" (dict "root" $ "name" .name "labels" $labels) }}
  {{- range until $replicas }}
---
{{ include "mobilecoin.replicaService" (dict "root" $ "name" (printf "%s-%d" $pod.name .) "port" $kind.port) }}
  {{- end }}
{{- end }}
{{- if .blocks }}{{ include "mobilecoin.requireSpareCopy" $pod }}{{ end }}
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
            {{- if .isReplicated }}
            - { name: POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            {{- end }}
            - { name: MC_CLIENT_RESPONDER_ID, value: "{{ if .isReplicated }}$(POD_NAME){{ else }}{{ .name }}{{ end }}:{{ $kind.port }}" }
            - { name: MC_SHARDING_STRATEGY, value: {{ quote .blocks }} }
            - { name: MC_OMAP_CAPACITY, value: {{ int64 $kind.values.capacity | quote }} }
            - { name: MC_PARTITIONS, value: {{ quote $kind.values.partitions }} }
            {{- else }}
            - { name: MC_CLIENT_RESPONDER_ID, value: "{{ $fog.host }}:443" }
            - { name: {{ $kind.shardsVariable }}, value: {{ join "," $uris | quote }} }
            {{- if $outputs }}
            - { name: MC_OBLIVIOUS_OUTPUTS, value: {{ quote $outputs }} }
            {{- else if $kind.hasLedger }}
            {{- /* An image of the previous release ignores this variable, but would reject MC_OBLIVIOUS_OUTPUTS=off. */}}
            - { name: MC_NO_OBLIVIOUS_OUTPUTS, value: "true" }
            {{- end }}
            {{- end }}
            {{- include "mobilecoin.enclaveEnv" $pod | nindent 12 }}
          {{- if and .blocks (not $kind.hasLedger) }}
          envFrom:
            - secretRef: { name: recovery-database }
          {{- end }}
          ports:
            - { name: client, containerPort: {{ $kind.port }} }
          {{- include "mobilecoin.grpcProbes" $probes | nindent 10 }}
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
