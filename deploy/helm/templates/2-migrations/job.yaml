{{- /*
Creates or upgrades the tables of the recovery database. A Job's pod is immutable, so each upgrade gets a new Job. It is not a
hook, because it needs the release's database, and the release's servers are not ready until it has run.
*/ -}}
{{- if .Values.fog.enabled }}
{{- $app := "recovery-database-migrations" }}
{{- $pod := dict "root" $ "app" $app "name" (ternary (printf "%s-%d" $app .Release.Revision) $app .Release.IsUpgrade) }}
apiVersion: batch/v1
kind: Job
{{ include "mobilecoin.metadata" $pod }}
spec:
  backoffLimit: 10
  ttlSecondsAfterFinished: 600
  template:
    {{- include "mobilecoin.pod" $pod | nindent 4 }}
      restartPolicy: OnFailure
      containers:
        {{- include "mobilecoin.container" (dict "pod" $pod "name" "migrations") | nindent 8 }}
          args: [fog-sql-recovery-db-migrations]
          envFrom:
            - secretRef: { name: recovery-database }
      {{- include "mobilecoin.volumes" $pod | nindent 6 }}
{{- end }}
