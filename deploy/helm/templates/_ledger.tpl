{{/*
The parts of a pod that has a ledger. _pod.tpl describes their argument. LMDB identifies processes by id, so a pod in which
several containers open the ledger must set `shareProcessNamespace`.
*/}}

{{/* The URL to which a node publishes its blocks. Takes `root` and the node's `name`. */}}
{{- define "mobilecoin.archiveUrl" -}}
{{- $archive := .root.Values.archive -}}
s3://{{ $archive.bucket }}/{{ .name }}?region={{ $archive.region }}&endpoint={{ $archive.endpoint }}
{{- end }}

{{- define "mobilecoin.peerEnv" -}}
{{- $uris := list -}}
{{- range .root.Values.consensus.nodes }}{{ $uris = append $uris (printf "mc://%s/" .clientHost) }}{{ end -}}
{{- range .root.Values.ledger.externalNodes }}{{ $uris = append $uris .uri }}{{ end -}}
- { name: MC_PEER, value: {{ join "," $uris | required "there is no node to follow: set consensus.nodes or ledger.externalNodes" | quote }} }
{{- end }}

{{/* The variables of the container that syncs the ledger copy. */}}
{{- define "mobilecoin.syncEnv" -}}
{{- $urls := list -}}
{{- range .root.Values.consensus.nodes }}{{ $urls = append $urls (include "mobilecoin.archiveUrl" (dict "root" $.root "name" .name)) }}{{ end -}}
{{- range .root.Values.ledger.externalNodes }}{{ $urls = append $urls .archive }}{{ end -}}
- { name: MC_LEDGER_DB, value: /blocks/ledger }
{{ include "mobilecoin.peerEnv" . }}
- { name: MC_TX_SOURCE_URL, value: {{ join "," $urls | quote }} }
{{- end }}

{{/* The variables of a server that reads the databases of mobilecoin.ledgerSidecars. */}}
{{- define "mobilecoin.ledgerEnv" -}}
- { name: MC_LEDGER_DB, value: /blocks/ledger }
- { name: MC_WATCHER_DB, value: /blocks/watcher }
{{- end }}

{{/* Creates a ledger from the origin block, unless it exists. Takes `pod`, and optionally the `ledger` path and its `mount`. */}}
{{- define "mobilecoin.importOrigin" -}}
{{ include "mobilecoin.container" (dict "pod" .pod "name" "origin") }}
    - {{ .mount | default "{ name: blocks, mountPath: /blocks }" }}
{{- $ledger := .ledger | default "/blocks/ledger" }}
{{- with .pod.root.Values.ledger.originArchive }}
  args: [ledger, import, {{ $ledger }}, {{ quote . }}, --blocks, "1"]
{{- else }}
    - { name: origin, mountPath: /origin }
  args: [ledger, import, {{ $ledger }}, /origin, --blocks, "1"]
{{- end }}
{{- end }}

{{/* The init containers that maintain a ledger and a watcher database on the `blocks` volume. */}}
{{- define "mobilecoin.ledgerSidecars" -}}
{{ include "mobilecoin.importOrigin" (dict "pod" .) }}
{{ include "mobilecoin.container" (dict "pod" . "name" "ledger-sync") }}
    - { name: blocks, mountPath: /blocks }
  restartPolicy: Always
  args: [ledger-sync]
  env:
    {{- include "mobilecoin.syncEnv" . | nindent 4 }}
  {{- include "mobilecoin.sidecarAdmin" (list "ledger-sync" "MC_LEDGER_SYNC_ADMIN_LISTEN_URI") | nindent 2 }}
  envFrom:
    - secretRef: { name: archive-reader }
{{ include "mobilecoin.container" (dict "pod" . "name" "watcher") }}
    - { name: blocks, mountPath: /blocks }
    - { name: watcher-config, mountPath: /config }
  restartPolicy: Always
  args: [watcher, serve]
  env:
    - { name: MC_WATCHER_DB, value: /blocks/watcher }
    - { name: MC_WATCHER_LEDGER_DB, value: /blocks/ledger }
    - { name: MC_SOURCES_PATH, value: /config/watcher.toml }
    - { name: MC_CLIENT_LISTEN_URI, value: "insecure-watcher://0.0.0.0:3227/" }
  {{- include "mobilecoin.sidecarAdmin" (list "watcher" "MC_WATCHER_ADMIN_LISTEN_URI") | nindent 2 }}
  envFrom:
    - secretRef: { name: archive-reader }
  {{- include "mobilecoin.grpcProbes" (dict "port" 3227 "startMinutes" 5) | nindent 2 }}
{{- end }}

{{/* The network's origin block, laid out as an archive. */}}
{{- define "mobilecoin.originVolume" -}}
{{- if not .root.Values.ledger.originArchive -}}
- name: origin
  configMap:
    name: origin
    items:
      - { key: block.pb, path: 00/00/00/00/00/00/00/0000000000000000.pb }
{{- end }}
{{- end }}

{{- define "mobilecoin.ledgerVolumes" -}}
- { name: watcher-config, configMap: { name: watcher } }
{{ include "mobilecoin.originVolume" . }}
{{- end }}
