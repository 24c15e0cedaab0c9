{{- /*
The ingress key exists only in a cluster's enclaves and in files that they sealed, and a different enclave can read neither.
Pods are therefore never replaced automatically, and a running cluster's image changes only if the values name it explicitly.
Helm cannot tell whether a key is still in service, so no upgrade, rollback or uninstallation deletes a cluster.
A second rollback can fail on a cluster that the first one kept, so only `helm upgrade` reliably moves forward again.
*/ -}}
{{- if .Values.fog.enabled }}
{{- $ingest := .Values.fog.ingest }}
{{- range $cluster := $ingest.clusters }}
{{- $labels := dict "app" "fog-ingest" "instance" .name }}
{{- $pod := dict "root" $ "app" "fog-ingest" "name" .name "image" .image "userCapacity" .userCapacity "metricsPort" 8000 "spreadBy" $labels
  "replicas" (.replicas | default $ingest.replicas | int) "strategy" "OnDelete" "keep" true
  "enclave" "fog-ingest" "sealFolder" "/state" "disks" (dict "blocks" $.Values.ledger.disk "state" "1Gi") }}
{{- include "mobilecoin.requireSameEnclave" $pod }}
{{- $capacity := .userCapacity | default $ingest.userCapacity | int64 }}
{{- if gt $capacity 45000000 }}{{ fail (printf "the user capacity of %s is %d, but the maximum is 45 million" .name $capacity) }}{{ end }}
{{- $domain := printf "%s.%s.svc" .name $.Release.Namespace }}
{{- $peers := list }}
{{- range until $pod.replicas }}{{ $peers = append $peers (printf "insecure-igp://%s-%d.%s:8090/" $cluster.name . $domain) }}{{ end }}
---
{{ include "mobilecoin.workload" $pod }}
      shareProcessNamespace: true
      initContainers:
        {{- include "mobilecoin.enclaveInit" $pod | nindent 8 }}
        {{- include "mobilecoin.ledgerSidecars" $pod | nindent 8 }}
      containers:
        {{- /* The user table needs 160 bytes per output, and a replaced table is not freed immediately. */}}
        {{- include "mobilecoin.enclaveContainer" (dict "pod" $pod "name" "fog-ingest-server" "tableBytes" (mul $capacity 160 2)) | nindent 8 }}
            - { name: blocks, mountPath: /blocks }
            - { name: state, mountPath: /state }
          args: [fog-ingest-server]
          env:
            - { name: POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: MC_LOCAL_NODE_ID, value: "$(POD_NAME).{{ $domain }}:8090" }
            {{- include "mobilecoin.ledgerEnv" $pod | nindent 12 }}
            {{- include "mobilecoin.adminEnv" $pod | nindent 12 }}
            {{- include "mobilecoin.adminTokenEnv" $pod | nindent 12 }}
            - { name: MC_CLIENT_LISTEN_URI, value: "insecure-fog-ingest://0.0.0.0:3226/" }
            - { name: MC_PEER_LISTEN_URI, value: "insecure-igp://0.0.0.0:8090/" }
            - { name: MC_PEERS, value: {{ join "," $peers | quote }} }
            - { name: MC_STATE_FILE, value: /state/ingest }
            - { name: MC_PUBKEY_EXPIRY_WINDOW, value: {{ int64 $ingest.pubkeyExpiryWindow | quote }} }
            - { name: MC_USER_CAPACITY, value: {{ quote $capacity }} }
            {{- if $ingest.automaticFailover }}
            - { name: MC_AUTOMATIC_FAILOVER, value: "true" }
            {{- end }}
            {{- include "mobilecoin.enclaveEnv" $pod | nindent 12 }}
          envFrom:
            - secretRef: { name: recovery-database }
          ports:
            - { name: client, containerPort: 3226 }
            - { name: peer, containerPort: 8090 }
          {{- include "mobilecoin.grpcProbes" (dict "port" 3226 "startMinutes" 60) | nindent 10 }}
        {{- include "mobilecoin.sidecars" $pod | nindent 8 }}
      {{- include "mobilecoin.volumes" $pod | nindent 6 }}
        {{- include "mobilecoin.ledgerVolumes" $pod | nindent 8 }}
---
{{ include "mobilecoin.service" (dict "root" $ "name" .name "ports" (dict "client" 3226 "peer" 8090) "isForPeers" true "keep" true) }}
---
# A ready pod holds the ingress key, so this blocks the eviction of the last pod that holds it.
apiVersion: policy/v1
kind: PodDisruptionBudget
{{ include "mobilecoin.metadata" $pod }}
spec:
  minAvailable: 1
  selector: { matchLabels: {{ toJson $labels }} }
{{- end }}
{{- end }}
