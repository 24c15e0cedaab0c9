{{/*
Checks that compare the values with the installed workloads. Helm applies objects one by one, so a change that cannot succeed
must be rejected while the chart is rendered. `helm template` has no cluster to look up, so it skips these checks.
*/}}

{{/* Fails if a StatefulSet's volume claims would change, which Kubernetes forbids. Takes a pod description with `disks`. */}}
{{- define "mobilecoin.requireSameDisks" -}}
{{- range lookup "apps/v1" "StatefulSet" .root.Release.Namespace .name | dig "spec" "volumeClaimTemplates" list }}
  {{- include "mobilecoin.requireSameClaim" (dict "root" $.root "owner" $.name "claim" . "size" (get $.disks .metadata.name)) }}
{{- end }}
{{- end }}

{{/* Fails if an installed claim or claim template differs from the values. Takes `root`, `owner`, `claim` and `size`. */}}
{{- define "mobilecoin.requireSameClaim" -}}
{{- $class := .root.Values.storageClass }}
{{- $oldClass := .claim.spec.storageClassName | default "" }}
{{- $oldSize := .claim.spec.resources.requests.storage }}
{{- if or (ne $class $oldClass) (ne (include "mobilecoin.mebibytes" .size) (include "mobilecoin.mebibytes" $oldSize)) }}
  {{- fail (printf "the volume %s of %s has size %s and storage class %q, but the values specify %s and %q: restore the values, or resize the disk as docs/operators/kubernetes-upgrades.md describes" .claim.metadata.name .owner $oldSize $oldClass .size $class) }}
{{- end }}
{{- end }}

{{/* Converts a size to MiB, because Kubernetes stores 1024Gi as 1Ti. A size with any other unit is unchanged. */}}
{{- define "mobilecoin.mebibytes" -}}
{{- $unit := regexFind "[MGTP]i$" . -}}
{{- $factors := dict "Mi" 1 "Gi" 1024 "Ti" 1048576 "Pi" 1073741824 -}}
{{- if $unit }}{{ mul (trimSuffix $unit . | atoi) (get $factors $unit) }}{{ else }}{{ . }}{{ end -}}
{{- end }}

{{/* Fails if an ingest cluster could get another enclave, unless its own `image` requests that. Takes a pod description. */}}
{{- define "mobilecoin.requireSameEnclave" -}}
{{- $values := .root.Values }}
{{- range lookup "apps/v1" "StatefulSet" .root.Release.Namespace .name | dig "spec" "template" "spec" "containers" list }}
  {{- if eq .name "fog-ingest-server" }}
    {{- $enclaves := ternary "sgx" "simulated" (has (dict "name" "MC_ENCLAVE_MODE" "value" "gramine") .env) }}
    {{- if ne $enclaves $values.enclaves }}
      {{- fail (printf "%s runs %s enclaves, and would lose its ingress key with %s enclaves: list a new cluster instead of it in fog.ingest.clusters, as docs/operators/kubernetes-upgrades.md describes" $.name $enclaves $values.enclaves) }}
    {{- end }}
    {{- if and (not $.image) (ne .image $values.image) }}
      {{- fail (printf "%s runs %s, and would lose its ingress key if %s has a different enclave: set the cluster's image in fog.ingest.clusters, as docs/operators/kubernetes-upgrades.md describes" $.name .image $values.image) }}
    {{- end }}
    {{- $capacity := 0 }}
    {{- range .env }}{{ if eq .name "MC_USER_CAPACITY" }}{{ $capacity = .value }}{{ end }}{{ end }}
    {{- if and $.image (ne $.image $values.image) (not $.userCapacity) (gt (int64 $values.fog.ingest.userCapacity) (int64 $capacity)) }}
      {{- fail (printf "%s is pinned to an enclave that may be too small for the new fog.ingest.userCapacity: set the cluster's userCapacity in fog.ingest.clusters" $.name) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}
