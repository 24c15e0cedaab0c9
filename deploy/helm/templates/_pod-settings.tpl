{{/*
Returns a pod's placement, identity and metadata as JSON. Takes a pod description (see _pod.tpl). The chart's defaults come
first, then the top-level values, the workload's section, and the `sgx` section. Maps are merged, and tolerations are appended.
*/}}
{{- define "mobilecoin.podSettings" -}}
{{- $values := .root.Values -}}
{{- $sections := dict "consensus-node" "consensus" "object-store" "objectStore" "recovery-database" "postgres"
  "recovery-database-backup" "postgres" "wallet-service" "walletService" "gateway" "gateway" "explorer" "explorer" -}}
{{- $layers := list $values (get $values (get $sections .app | default "fog")) -}}
{{- $settings := dict "nodeSelector" dict "affinity" dict "podAnnotations" dict "podLabels" dict
  "podSecurityContext" (dict "runAsUser" 10001 "runAsGroup" 10001 "fsGroup" 10001) -}}
{{- $tolerations := list -}}
{{- if .metricsPort -}}
  {{- $_ := set $settings "podAnnotations" (dict "prometheus.io/scrape" "true" "prometheus.io/port" (toString .metricsPort)) -}}
{{- end -}}
{{- if and .enclave (eq $values.enclaves "sgx") -}}
  {{- $label := $values.sgx.nodeLabel -}}
  {{- $layers = append $layers $values.sgx -}}
  {{- $_ := set $settings.podAnnotations "sgx.intel.com/quote-provider" "aesmd" -}}
  {{- $_ := set $settings.nodeSelector $label "true" -}}
  {{- $tolerations = list (dict "key" $label "operator" "Equal" "value" "true" "effect" "NoSchedule") -}}
{{- end -}}
{{- range $layers -}}
  {{- $own := pick . "nodeSelector" "affinity" "podAnnotations" "podLabels" "serviceAccountName" "podSecurityContext" -}}
  {{- $settings = mergeOverwrite $settings (deepCopy $own) -}}
  {{- $tolerations = concat $tolerations (.tolerations | default list) -}}
{{- end -}}
{{- if pick $settings.podLabels "app" "instance" -}}
  {{- fail "podLabels cannot set app or instance, because the chart's selectors use them: choose other names" -}}
{{- end -}}
{{ set $settings "tolerations" $tolerations | toJson }}
{{- end }}
