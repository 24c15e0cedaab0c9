{{- /* Rejects combinations of values that the schema cannot describe. Renders nothing. */ -}}
{{- if and (eq .Values.enclaves "simulated") (has .Values.chainId (list "main" "test")) (or .Values.fog.enabled .Values.consensus.nodes) }}
  {{- fail (printf "the %s network rejects simulated enclaves: set enclaves to sgx" .Values.chainId) }}
{{- end }}
{{- if and .Values.consensus.nodes (not .Values.objectStore.enabled) (eq .Values.archive.endpoint "http://object-store:8333") }}
  {{- fail "archive.endpoint is the disabled object store: set it to your own store, or set objectStore.enabled" }}
{{- end }}
{{- if and .Values.fog.enabled (has (toJson .Values.fog.ledger.obliviousOutputs) (list "null" "0")) }}
  {{- fail "set fog.ledger.obliviousOutputs to a capacity above the ledger's output count, which hides ring members from the routers' machines at about 700 bytes of memory each, or to off, which lets them see ring members" }}
{{- end }}
{{- range list .Values.ingress.namespace .Values.monitoringNamespace }}
  {{- if eq . $.Release.Namespace }}
    {{- fail (printf "the network policies trust every pod in the namespace %s: install the chart in a dedicated namespace" .) }}
  {{- end }}
{{- end }}

{{- $names := list }}
{{- range .Values.consensus.nodes }}
  {{- if regexMatch "^(fog-|key-image-store|recovery-database)|^(object-store|wallet-service|gateway|explorer)$" .name }}
    {{- fail (printf "the name %s is reserved for another workload: rename the node" .name) }}
  {{- end }}
  {{- $names = concat $names (list .name (print .name "-peer") .clientHost .peerHost) }}
{{- end }}
{{- range list .Values.fog .Values.gateway .Values.explorer }}
  {{- if .enabled }}{{ $names = append $names .host }}{{ end }}
{{- end }}
{{- range .Values.fog.ingest.clusters }}{{ $names = append $names .name }}{{ end }}
{{- range $index, $name := $names }}
  {{- if has $name (slice $names 0 $index) }}
    {{- fail (printf "%s is used twice: hosts, nodes and ingest clusters need distinct names" $name) }}
  {{- end }}
{{- end }}

{{- $next := 0 }}
{{- range $index, $blocks := .Values.fog.shards }}
  {{- $end := splitList "-" . | last | atoi }}
  {{- $isOpen := hasSuffix "-" . }}
  {{- if and $isOpen (lt (add1 $index) (len $.Values.fog.shards)) }}
    {{- fail (printf "only the last range of fog.shards may omit its end: end %s where the next range starts" .) }}
  {{- end }}
  {{- if or (ne (splitList "-" . | first | atoi) $next) (and (not $isOpen) (le $end $next)) }}
    {{- fail (printf "fog.shards must be contiguous: expected a nonempty range that starts at %d, got %s" $next .) }}
  {{- end }}
  {{- $next = $end }}
{{- end }}
{{- range $name, $service := pick .Values.fog "view" "ledger" }}
  {{- if gt (div $service.capacity $service.partitions) 40000000 }}
    {{- fail (printf "a partition holds at most 40 million entries: raise fog.%s.partitions or lower the capacity" $name) }}
  {{- end }}
{{- end }}
