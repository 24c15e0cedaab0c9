{{- /*
Creates the token of the ingest servers and the overseer, unless it exists. A hook runs before any pod changes, and no later
revision or rollback replaces or deletes it. `helm template` finds no list of claims, and renders no token, because its
output may be stored in a repository or applied repeatedly.
*/ -}}
{{- $hasCluster := lookup "v1" "PersistentVolumeClaim" .Release.Namespace "" }}
{{- if and .Values.fog.enabled $hasCluster (not (lookup "v1" "Secret" .Release.Namespace "admin-token")) }}
apiVersion: v1
kind: Secret
{{ include "mobilecoin.metadata" (dict "root" . "name" "admin-token") }}
  annotations: { helm.sh/hook: "pre-install,pre-upgrade" }
data:
  MC_ADMIN_TOKEN: {{ randAlphaNum 48 | b64enc | quote }}
{{- end }}
