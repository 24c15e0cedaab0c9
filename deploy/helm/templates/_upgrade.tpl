{{/*
Checks that compare the values with the installed workloads. Helm applies objects one by one, so a change that cannot succeed
must be rejected while the chart is rendered. `helm template` has no cluster to look up, so it skips these checks.
*/}}

{{/*
Returns the storage class of a StatefulSet, or nothing for the cluster's default. Takes a pod description. An installed
StatefulSet keeps its class. Without a value, a new one gets the class of the installation's other claims.
*/}}
{{- define "mobilecoin.storageClass" -}}
{{- $namespace := .root.Release.Namespace -}}
{{- with lookup "apps/v1" "StatefulSet" $namespace .name -}}
  {{- (first .spec.volumeClaimTemplates).spec.storageClassName | default "" -}}
{{- else -}}
  {{- $class := "" -}}
  {{- range lookup "v1" "PersistentVolumeClaim" $namespace "" | dig "items" list -}}
    {{- if or (dig "labels" "instance" "" .metadata) (eq .metadata.name "backups") -}}
      {{- $class = .spec.storageClassName | default $class -}}
    {{- end -}}
  {{- end -}}
  {{- .root.Values.storageClass | default $class -}}
{{- end -}}
{{- end }}

{{/*
Returns the name of the only installed validator whose image changes, or nothing. Takes the root context. All other validators
keep their pods, so applying a revision restarts at most one of them, even in a rollback or without a cluster to look up.
*/}}
{{- define "mobilecoin.nodeToRestart" -}}
{{- $changed := list -}}
{{- range $node := .Values.consensus.nodes -}}
  {{- range lookup "apps/v1" "StatefulSet" $.Release.Namespace .name | dig "spec" "template" "spec" "containers" list -}}
    {{- if and (eq .name "consensus-node") (ne .image ($node.image | default $.Values.image)) -}}
      {{- $changed = append $changed $node.name -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- if eq (len $changed) 1 }}{{ first $changed }}{{ end -}}
{{- end }}

{{/* Fails if the installed `tokens` ConfigMap lacks a fee key, because no validator could start again. Takes the root context. */}}
{{- define "mobilecoin.requireFeeKeys" -}}
{{- with lookup "v1" "ConfigMap" .Release.Namespace "tokens" }}
  {{- if not (or (eq $.Values.chainId "local") (and (dig "data" "MC_FEE_SPEND_PUBLIC_KEY" "" .) (dig "data" "MC_FEE_VIEW_PUBLIC_KEY" "" .))) }}
    {{- $patch := `{"data":{"MC_FEE_SPEND_PUBLIC_KEY":"26b507c63124a2f5e940b4fb89e4b2bb0a2078ed0c8e551ad59268b9646ec241","MC_FEE_VIEW_PUBLIC_KEY":"5222a1e9ae32d21c23114a5ce6bb39e0cb56aea350d4619d43b1207061b10346"}}` }}
    {{- fail (printf "the tokens ConfigMap needs MC_FEE_SPEND_PUBLIC_KEY and MC_FEE_VIEW_PUBLIC_KEY: add the keys that all of the network's nodes use. If the network has run without them, this command keeps paying its fees to the reference's test address:\nkubectl patch configmap tokens --namespace %s --patch '%s'" $.Release.Namespace $patch) }}
  {{- end }}
{{- end }}
{{- end }}

{{/*
Fails with the necessary command if server-side apply could not set a validator's update strategy. Takes the root context.

OnDelete forbids the `rollingUpdate` that Kubernetes adds by default, and Helm cannot remove a field that it has never set. Helm also
cannot change a field that another tool has set. Both patches therefore only remove fields, which makes kubectl the owner of none.
*/}}
{{- define "mobilecoin.requireChangeableStrategies" -}}
{{- $restarted := include "mobilecoin.nodeToRestart" . -}}
{{- $command := "kubectl patch statefulset %s --namespace %s --type json --patch '%s'" -}}
{{- $defaulted := list -}}
{{- range $node := .Values.consensus.nodes -}}
  {{- $installed := lookup "apps/v1" "StatefulSet" $.Release.Namespace .name -}}
  {{- $strategy := dig "spec" "updateStrategy" dict $installed -}}
  {{- $isServerSide := false -}}
  {{- $disown := list -}}
  {{- range $index, $owner := dig "metadata" "managedFields" list $installed -}}
    {{- $fields := dig "fieldsV1" "f:spec" dict $owner -}}
    {{- if and (eq .operation "Apply") (hasKey $fields "f:selector") -}}
      {{- $isServerSide = true -}}
      {{- if and $strategy.rollingUpdate (not (get $fields "f:updateStrategy")) -}}
        {{- $defaulted = append $defaulted $node.name -}}
      {{- end -}}
    {{- else if hasKey (dig "f:updateStrategy" dict $fields) "f:type" -}}
      {{- $path := printf "/metadata/managedFields/%d" $index -}}
      {{- $disown = append $disown (dict "op" "test" "path" (print $path "/manager") "value" .manager) -}}
      {{- $disown = append $disown (dict "op" "remove" "path" (print $path "/fieldsV1/f:spec/f:updateStrategy")) -}}
    {{- end -}}
  {{- end -}}
  {{- if and $isServerSide $disown (ne (eq .name $restarted) (eq (get $strategy "type") "RollingUpdate")) -}}
    {{- fail (printf "Helm cannot change the update strategy of %s, because another tool has set it. Run this command, which restarts nothing, and repeat the upgrade:\n%s" .name (printf $command .name $.Release.Namespace (toJson $disown))) -}}
  {{- end -}}
{{- end -}}
{{- if without $defaulted $restarted -}}
  {{- /* Removing any other partition would restart the pod. */ -}}
  {{- $patch := `[{"op":"test","path":"/spec/updateStrategy/rollingUpdate/partition","value":0},{"op":"remove","path":"/spec/updateStrategy/rollingUpdate"}]` -}}
  {{- fail (printf "the validators need a one-time patch before Helm can switch them to OnDelete updates. Run this command, which restarts nothing, and repeat the upgrade:\n%s" (printf $command (join " " $defaulted) .Release.Namespace $patch)) -}}
{{- end -}}
{{- end }}

{{/* Fails if a StatefulSet's volume claims or their owner would change. Takes a pod description with `disks`. */}}
{{- define "mobilecoin.requireSameDisks" -}}
{{- with lookup "apps/v1" "StatefulSet" .root.Release.Namespace .name }}
  {{- range .spec.volumeClaimTemplates }}
    {{- include "mobilecoin.requireSameClaim" (dict "root" $.root "owner" $.name "claim" . "size" (get $.disks .metadata.name)) }}
  {{- end }}
  {{- $user := (include "mobilecoin.podSettings" $ | fromJson).podSecurityContext.runAsUser | int64 }}
  {{- $oldUser := dig "template" "spec" "securityContext" "runAsUser" $user .spec | int64 }}
  {{- if ne $user $oldUser }}
    {{- fail (printf "the files on the volumes of %s belong to user %d, but the values specify %d: restore podSecurityContext.runAsUser" $.name $oldUser $user) }}
  {{- end }}
{{- end }}
{{- end }}

{{/*
Fails if an installed claim or claim template differs from the values. Takes `root`, `owner`, `claim` and `size`.
To correct a class, the pods must be gone before their claims are deleted, or Kubernetes recreates those with the old class.
*/}}
{{- define "mobilecoin.requireSameClaim" -}}
{{- /* If a template has no class, its claims have the one that was the cluster's default. */}}
{{- $first := lookup "v1" "PersistentVolumeClaim" .root.Release.Namespace (printf "%s-%s-0" .claim.metadata.name .owner) }}
{{- $oldClass := .claim.spec.storageClassName | default (dig "spec" "storageClassName" "" $first) }}
{{- $class := .root.Values.storageClass | default $oldClass }}
{{- $oldSize := .claim.spec.resources.requests.storage }}
{{- if ne $class $oldClass }}
  {{- fail (printf "the volume %s of %s has storage class %q, but the values specify %q: restore the values, or if no claim is bound yet, correct the class as docs/operators/kubernetes-maintenance.md#correct-the-storage-class describes" .claim.metadata.name .owner $oldClass $class) }}
{{- end }}
{{- if ne (include "mobilecoin.mebibytes" .size) (include "mobilecoin.mebibytes" $oldSize) }}
  {{- fail (printf "the volume %s of %s has size %s, but the values specify %s: restore the values, or resize the disk as docs/operators/kubernetes-maintenance.md#resize-a-disk describes" .claim.metadata.name .owner $oldSize .size) }}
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
      {{- fail (printf "%s runs %s enclaves, and would lose its ingress key with %s enclaves: list a new cluster instead of it in fog.ingest.clusters, as docs/operators/kubernetes-upgrade.md#new-enclave describes" $.name $enclaves $values.enclaves) }}
    {{- end }}
    {{- if and (not $.image) (ne .image $values.image) }}
      {{- fail (printf "%s runs %s, and would lose its ingress key if %s has a different enclave: set the cluster's image in fog.ingest.clusters, as docs/operators/kubernetes-upgrade.md#fog-ingest describes" $.name .image $values.image) }}
    {{- end }}
    {{- $capacity := 0 }}
    {{- range .env }}{{ if eq .name "MC_USER_CAPACITY" }}{{ $capacity = .value }}{{ end }}{{ end }}
    {{- if and $.image (ne $.image $values.image) (not $.userCapacity) (gt (int64 $values.fog.ingest.userCapacity) (int64 $capacity)) }}
      {{- fail (printf "%s is pinned to an enclave that may be too small for the new fog.ingest.userCapacity: set the cluster's userCapacity in fog.ingest.clusters" $.name) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/*
Fails if new pod settings would restart the only copy of a store. Takes a pod description. A store with replicas restarts one pod
at a time.
*/}}
{{- define "mobilecoin.requireSpareCopy" -}}
{{- $namespace := .root.Release.Namespace }}
{{- $installed := lookup "apps/v1" "StatefulSet" $namespace .name | default (lookup "apps/v1" "Deployment" $namespace .name) }}
{{- if and $installed (eq .replicas 1) (not .root.Values.fog.allowStoreDowntime) }}
  {{- $old := include "mobilecoin.listPodSettings" $installed.spec.template | splitList "\n" }}
  {{- $new := include "mobilecoin.pod" . | fromYaml | include "mobilecoin.listPodSettings" | splitList "\n" }}
  {{- range concat $old $new }}
    {{- if ne (has . $old) (has . $new) }}
      {{- fail (printf "the change of %s would restart the only copy of %s, and wallets cannot sync until it has reloaded: first raise storeReplicas in a separate upgrade, as docs/operators/kubernetes-maintenance.md#add-replicas-to-an-installation describes, or pass --set fog.allowStoreDowntime=true" (splitList "=" . | first) $.name) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Lists the fields of a pod template that the pod settings determine. `kubectl rollout restart` adds the omitted annotation. */}}
{{- define "mobilecoin.listPodSettings" -}}
{{- $settings := pick .spec "affinity" "nodeSelector" "tolerations" "serviceAccountName" "imagePullSecrets" "securityContext" -}}
{{- $_ := set $settings "labels" .metadata.labels -}}
{{- $_ := set $settings "annotations" (omit (.metadata.annotations | default dict) "kubectl.kubernetes.io/restartedAt") -}}
{{- include "mobilecoin.listFields" (list "pod" $settings) -}}
{{- end }}

{{/* Takes a list of a path and a value, and returns a line `PATH=VALUE` for each field. It omits what Kubernetes does not store. */}}
{{- define "mobilecoin.listFields" -}}
{{- $path := first . -}}
{{- $value := last . -}}
{{- if or (kindIs "map" $value) (kindIs "slice" $value) -}}
  {{- range $key, $field := $value }}{{ include "mobilecoin.listFields" (list (printf "%s.%v" $path $key) $field) }}{{ end -}}
{{- else if or (ne (toJson $value) `""`) (not (hasPrefix "pod.tolerations." $path)) -}}
  {{- printf "%s=%s\n" $path (toJson $value) -}}
{{- end -}}
{{- end }}
