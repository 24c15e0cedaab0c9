import { FAILED_PARTS, FAULTS, RESTART_LIMIT, RESTARTS_METRIC } from "@mobilecoin-ts/operations/health";
import type { AlertGroup } from "./alert.ts";
import { COVERED_INGEST } from "./covered-ingest.ts";
import { declareAlert } from "./declared-alert.ts";
import { findShrunkenWorkloads, keepOurServers, TARGET } from "./targets.ts";

const EVIDENCE =
  '{__name__=~"(consensus_scp|fog_ingest|fog_view|fog_ledger)_gauge",op="enclave_attestation_evidence_timestamp"}';
const FAULT_CODES = "2-UNKNOWN|8-RESOURCE_EXHAUSTED|13-INTERNAL|14-UNAVAILABLE|15-DATA_LOSS";
const STATUSES = '__name__=~".+_grpc_num_status_code"';

const DOWN_TARGETS = keepOurServers(`up == 0 unless on (${TARGET}) (${COVERED_INGEST})`);
const CRASHING_PARTS = `increase(${RESTARTS_METRIC}[10m]) >= ${RESTART_LIMIT}`;

/** Returns the sample series of a server that only its metrics identify. */
function listPod(instance: string, values: string, up = values): Record<string, string> {
  return { [`up{instance="${instance}"}`]: up, [`mobilecoin_build_info{instance="${instance}"}`]: values };
}

export const serverAlerts: AlertGroup = {
  name: "servers",
  title: "All servers",
  alerts: [
    {
      name: "ServerIsDown",
      when: `(${DOWN_TARGETS}) or (${FAILED_PARTS.promql}) or ${CRASHING_PARTS}`,
      lasting: "2m",
      severity: "critical",
      summary: "{{ $labels.job }} {{ $labels.instance }} is not responding to Prometheus",
      details: "{{ with $labels.part }} for its {{ . }} part, which is down or keeps restarting{{ end }}",
      fogHostTodo:
        "A `part` label names a part that is down, returns no metrics, or has restarted three times in ten minutes. If a host dies while another is ready and scans with its key, only [`NoIngestBackup`](fog-alerts.md#noingestbackup) fires, unless a third host could take over. This alert then follows after a week, or after a key rotation.\n\nIf a machine is lost and you used the playbook, [add a machine](../operators/fog-recovery.md#add-a-machine), or if it ran the database, [continue on the second machine](../operators/fog-recovery.md#continue-on-the-second-machine). If you installed it by hand, [replace the host](../operators/fog-replace-host.md#replace-one-host), or [recover from the loss of every host](../operators/fog-replace-host.md#recover-from-the-loss-of-every-host).",
      todo: "If a **validator has lost its disk or its machine**, do not just start it, because it could contradict its lost votes. Follow [Restore a node](../operators/restarts.md#restore-a-node). For other lost data, see the [emergency tasks](../operators/README.md#emergency).\n\nIf the data is intact, run `mobilecoin doctor` with the admin port on the server's machine. Restart a stopped or frozen process after checking its log, memory and disk. If it responds, check the scrape address and the firewall.\n\nFor up to a week, a dead ingest server that exported `fog_ingest_key_held` raises neither this alert nor `ServerIsMissing` while another server is active with its key. [`NoIngestBackup`](fog-alerts.md#noingestbackup) warns instead. The exception includes the server's sidecars in the Helm chart, if their `service` label is the Service's name. It excludes a target that also ran Fog view, ledger or report.",
      example: { 'up{job="consensus",instance="a"}': "0x30", ...listPod("b", "1x5 stale", "1x5 0x30") },
      exampleLabels: ['instance="a"', 'instance="b"'],
      counterexample: {
        ...listPod("a", "1x40"),
        'up{job="consensus",instance="other-program"}': "1x5 0x30",
        'up{job="consensus",instance="its-replacement"}': "_x5 0x30",
      },
    },
    {
      name: "ServerIsMissing",
      when: findShrunkenWorkloads(COVERED_INGEST),
      lasting: "5m",
      severity: "critical",
      summary: "A server has disappeared from Prometheus's targets",
      details: ": {{ $value }} missing from {{ or $labels.app $labels.service $labels.job }}",
      todo: "A deleted or Pending pod leaves fewer targets than usual, so run `kubectl get pods` and `kubectl get events`. If a validator has lost its volume, [restore it](../operators/restarts.md#restore-a-node). The alert lasts up to a day, so silence it for 25 hours after an intended removal or relabeling.\n\nThe rule counts the servers with the same `network`, `job`, `namespace`, `app` and `service` labels. It expects the highest count that lasted for 10 to 15 minutes in the last day.",
      example: { ...listPod("a", "1x40"), ...listPod("b", "1x20 stale"), 'up{app="fog-view"}': "1x20 stale" },
      exampleLabels: ['app=""', 'app="fog-view"'],
      counterexample: {
        ...listPod("replaced", "1x20 stale"),
        ...listPod("replacement", "_x12 1x28"),
        ...listPod("down", "1x25 stale", "1x25 0x15"),
        'up{app="explorer",instance="other-program"}': "1x20 stale",
        'up{app="fog-view",instance="short-lived"}': "_x9 1 1 stale",
      },
    },
    {
      ...declareAlert("ServerIsNotReady"),
      todo: "A first sync or load can take hours, so wait if the log shows progress, and send no traffic yet. Otherwise, look up the [reason](metrics.md#readiness).",
      example: { 'chain_not_ready{instance="a",role="fog-ledger",reason="firstSync"}': "1x30" },
    },
    {
      ...declareAlert("ServerCannotAnswer"),
      todo: "Look up the [reason](metrics.md#readiness). Restart the server only to correct an option, such as its capacity, because it otherwise recovers automatically. If every replica is affected, wallets cannot sync.",
      example: { 'chain_not_ready{instance="a",role="fog-view-router",reason="storesUnavailable"}': "1x30" },
    },
    {
      name: "CallsFail",
      when: `sum by (network, job, instance, part) (rate({${STATUSES},status_code=~"${FAULT_CODES}"}[5m])) / sum by (network, job, instance, part) (rate({${STATUSES}}[5m])) > 0.1`,
      lasting: "5m",
      severity: "warning",
      summary:
        "{{ $labels.job }} {{ $labels.instance }} is failing {{ $value | humanizePercentage }} of requests",
      todo: "The dashboard shows each failure's method and status. `UNAVAILABLE` means that the server is starting or behind. The cause of `INTERNAL` is in the [log](alerts.md#messages-of-all-servers), or in the output of an ingest command.",
      example: {
        'fog_view_router_grpc_num_status_code{instance="v",method="m",status_code="0-OK"}': "0+10x30",
        'fog_view_router_grpc_num_status_code{instance="v",method="m",status_code="13-INTERNAL"}': "0+10x30",
      },
    },
    {
      name: "OpenFilesNearLimit",
      when: keepOurServers(FAULTS.openFilesNearLimit.promql),
      lasting: "2m",
      severity: "warning",
      summary:
        "{{ $labels.job }} {{ $labels.instance }} is using {{ $value | humanizePercentage }} of its open-file limit",
      todo: "Raise `LimitNOFILE` or `ulimit -n`, or find the source of the connections with `ss -tn`. While it is at the limit, the server rejects clients and Prometheus.\n\nThe alert fires above 80% of the limit. Above 90%, the server closes the oldest connections that have sent nothing, which otherwise last up to 20 seconds.",
      example: {
        ...listPod("a", "1x30"),
        'process_open_fds{instance="a"}': "900x30",
        'process_max_fds{instance="a"}': "1024x30",
      },
      counterexample: {
        'process_open_fds{instance="a"}': "900x30",
        'process_max_fds{instance="a"}': "1024x30",
      },
    },
    {
      name: "DiskNearlyFull",
      when: FAULTS.diskNearlyFull.promql,
      lasting: "5m",
      severity: "warning",
      summary:
        "The disk that holds {{ $labels.path }} on {{ $labels.instance }} has {{ $value | humanizePercentage }} of its space left",
      todo: "Less than 10% of the disk is free, so free some space or enlarge the volume. On a full disk, a consensus node exits with its ledger intact, whereas ledger sync and distribution retry.",
      example: {
        'disk_available_bytes{instance="a",path="/data"}': "5x30",
        'disk_size_bytes{instance="a",path="/data"}': "100x30",
      },
    },
    {
      name: "EvidenceIsOld",
      when: `time() - ${EVIDENCE} > 72000`,
      lasting: "5m",
      severity: "critical",
      summary:
        "The attestation evidence of {{ $labels.instance }} has not been refreshed for {{ $value | humanizeDuration }}",
      todo: "Evidence is normally refreshed every 18 hours. Clients reject it once its collateral expires. Check that the quoting service and the collateral service (`--pccs-url`) are responding.",
      example: { 'fog_view_gauge{instance="v",op="enclave_attestation_evidence_timestamp"}': "-80000x30" },
    },
  ],
};
