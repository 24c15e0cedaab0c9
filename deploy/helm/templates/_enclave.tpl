{{/* The parts of a pod that differ between SGX and simulated enclaves. _pod.tpl describes their argument. */}}

{{/*
Starts the container of a server with an enclave, as mobilecoin.container does. Also takes `tableBytes`, the size of the
enclave's tables, and `hostGiB`, the memory that the host process needs next to an SGX enclave (default: 1).
*/}}
{{- define "mobilecoin.enclaveContainer" -}}
{{- $values := .pod.root.Values -}}
{{- $tableGiB := divf .tableBytes 1073741824 | ceil | int -}}
{{- /* The 2 GiB are for the session table and for the Node.js processes of the host and the enclave. */ -}}
{{- $gib := add $tableGiB 2 -}}
{{- $mount := "{ name: attestation, mountPath: /attestation }" -}}
{{- if eq $values.enclaves "sgx" -}}
  {{- /* SGX commits all of an enclave's memory at startup, and routers run the same signed enclave as their stores. */ -}}
  {{- $size := get $values.sgx.enclaveGiB .pod.enclave | int -}}
  {{- if gt $tableGiB $size -}}
    {{- fail (printf "%s needs at least %d GiB, but sgx.enclaveGiB.%s is %d: sign a larger enclave or lower the capacity" .name $tableGiB .pod.enclave $size) -}}
  {{- end -}}
  {{- $limit := dig .name "memory" "" $values.resources | toString | include "mobilecoin.mebibytes" -}}
  {{- if and (regexMatch "^[0-9]{1,9}$" $limit) (lt (atoi $limit) (mul $size 1024 | int)) -}}
    {{- fail (printf "resources.%s.memory is below the %d GiB that its enclave commits at startup: raise or remove it" .name $size) -}}
  {{- end -}}
  {{- $gib = add $size (.hostGiB | default 1) -}}
  {{- $mount = "{ name: aesmd-socket, mountPath: /var/run/aesmd }" -}}
{{- end -}}
{{ include "mobilecoin.container" (dict "pod" .pod "name" .name "cpu" .cpu "memory" (printf "%dGi" $gib) "usesSgx" true) }}
    - {{ $mount }}
{{- end }}

{{- define "mobilecoin.enclaveEnv" -}}
{{- if eq .root.Values.enclaves "sgx" -}}
- { name: MC_ENCLAVE_MODE, value: gramine }
- { name: MC_GRAMINE_MANIFEST, value: /enclaves/{{ .enclave }} }
- { name: MC_PCCS_URL, valueFrom: { configMapKeyRef: { name: pccs, key: MC_PCCS_URL, optional: true } } }
{{- else -}}
- { name: MC_ENCLAVE_MODE, value: process }
- { name: MC_DEVELOPMENT_ROOT, value: /attestation }
- { name: MC_SEAL_FOLDER, value: {{ .sealFolder | default "/tmp/seal" }} }
{{- end }}
{{- end }}

{{- define "mobilecoin.enclaveVolumes" -}}
{{- if eq .root.Values.enclaves "sgx" -}}
- { name: aesmd-socket, emptyDir: {} }
- { name: pccs, configMap: { name: pccs } }
{{- else -}}
- { name: attestation, emptyDir: {} }
- { name: development-root, secret: { secretName: development-root } }
{{- end }}
{{- end }}

{{/* Copies the development root of simulated enclaves, which require its files to be readable only by their owner. */}}
{{- define "mobilecoin.enclaveInit" -}}
{{- if eq .root.Values.enclaves "simulated" -}}
{{ include "mobilecoin.container" (dict "pod" . "name" "authority") }}
    - { name: development-root, mountPath: /development-root, readOnly: true }
    - { name: attestation, mountPath: /attestation }
  command: [sh, -c, install -m 600 /development-root/* /attestation/]
{{- end }}
{{- end }}

{{/*
Gramine gets its quotes from Intel's aesmd. The webhook of Intel's device plugin expects it among the regular containers.
Otherwise the webhook adds a hostPath volume, which the restricted pod security profile forbids.
*/}}
{{- define "mobilecoin.aesmd" -}}
{{- $directory := "/opt/intel/sgx-aesm-service/aesm" -}}
{{ include "mobilecoin.container" (dict "pod" . "name" "aesmd" "usesSgx" true) }}
    - { name: aesmd-socket, mountPath: /var/run/aesmd }
    - { name: pccs, mountPath: /etc/sgx_default_qcnl.conf, subPath: sgx_default_qcnl.conf }
  command: [{{ $directory }}/aesm_service, --no-daemon]
  env:
    - { name: AESM_PATH, value: {{ $directory }} }
    - { name: LD_LIBRARY_PATH, value: {{ $directory }} }
{{- end }}
