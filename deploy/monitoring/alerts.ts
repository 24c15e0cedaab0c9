import { readAdvice } from "../../apps/cli/src/health/advice.ts";
import { COMPONENT_ACTIONS } from "../../apps/cli/src/health/components.ts";
import { type Alert, type AlertGroup, capitalize } from "./alert.ts";
import { consensusAlerts } from "./consensus-alerts.ts";
import { expiryAlerts } from "./expiry-alerts.ts";
import { fogAlerts } from "./fog-alerts.ts";
import { archiveAlerts, explorerAlerts, walletAlerts } from "./other-alerts.ts";
import { serverAlerts } from "./server-alerts.ts";
import { walletStandbyAlerts } from "./wallet-standby-alerts.ts";

export const ALERTS: readonly AlertGroup[] = [
  serverAlerts,
  expiryAlerts,
  consensusAlerts,
  fogAlerts,
  archiveAlerts,
  walletAlerts,
  walletStandbyAlerts,
  explorerAlerts,
];

/** The base URL of the manual. Operators can override it with `manual` in Prometheus's `external_labels`. */
const MANUAL = "{{ with $externalLabels.manual }}{{ . }}{{ else }}docs/operators{{ end }}";

const GENERAL_PAGE = "alerts.md";
const FOG_PAGE = "fog-alerts.md";

/** Returns the contents of the Prometheus alerting rules file. */
export function alertRules(): object {
  return {
    groups: ALERTS.map((group) => ({
      name: `mobilecoin-${group.name}`,
      rules: group.alerts.map((alert) => ({
        alert: alert.name,
        expr: alert.when,
        for: alert.lasting,
        labels: { severity: alert.severity },
        annotations: {
          summary: `${preferServerLabels(alert.summary)}${alert.details ?? ""}`,
          runbook_url: `${MANUAL}/${group === fogAlerts ? FOG_PAGE : GENERAL_PAGE}#${alert.name.toLowerCase()}`,
        },
      })),
    })),
  };
}

/** Returns a summary that shows the server's labels even if Prometheus renamed them in favor of the target's. */
function preferServerLabels(summary: string): string {
  return summary.replace(
    /\{\{ \$labels\.(?!job |instance )(\w+) \}\}/g,
    "{{ or $$labels.exported_$1 $$labels.$1 }}",
  );
}

/** Returns the input for `promtool test rules`, which checks that each alert fires on its example and not on its counterexample. */
export function alertTests(rulesFile: string): object {
  return {
    rule_files: [rulesFile],
    evaluation_interval: "1m",
    tests: ALERTS.flatMap(({ alerts }) => alerts).flatMap(
      ({ name, example, exampleLabels, counterexample }) => [
        buildTest(name, example, true, exampleLabels),
        ...(counterexample === undefined ? [] : [buildTest(name, counterexample, false)]),
      ],
    ),
  };
}

function buildTest(
  name: string,
  samples: Readonly<Record<string, string>>,
  fires: boolean,
  labels: readonly string[] = [""],
): object {
  return {
    name: fires ? name : `${name} does not fire`,
    interval: "1m",
    input_series: Object.entries(samples).map(([series, values]) => ({ series, values })),
    promql_expr_test: labels.map((matchers) => ({
      expr: `count(max_over_time(ALERTS{alertname="${name}",alertstate="firing",${matchers}}[40m])) > bool 0`,
      eval_time: "40m",
      exp_samples: fires ? [{ labels: "{}", value: 1 }] : [],
    })),
  };
}

const INTRODUCTION = `# Alerts

This page is the runbook for the Prometheus rules in [\`alerts.yaml\`](../../deploy/monitoring/alerts.yaml). See [Monitoring](monitoring.md) to
load them. The thresholds assume a block every few seconds, so adjust them for your network. On a Fog host, start with [Fog alerts](fog-alerts.md).

## Find the component at fault

One failure can delay several servers, so resolve \`ServerIsDown\` and \`ServerIsMissing\` first. Other summaries, and [\`doctor\`](monitoring.md)'s findings,
end with \`waiting for: COMPONENT\` if the cause is known. Follow these components until you reach one that is down or names no other, and repair
it. The others then catch up automatically.

| Component | Action |
|---|---|
${Object.entries(COMPONENT_ACTIONS)
  .map(([component, action]) => `| \`${component}\` | ${capitalize(readAdvice(action).text)}. |`)
  .join("\n")}

A server without the \`chain_\` metrics, such as the reference, names no component, so read its log.
`;

const FOG_INTRODUCTION = `# Fog alerts

Fog also raises the [alerts of all servers](alerts.md#all-servers), such as [\`ServerIsDown\`](alerts.md#serverisdown).

> [!NOTE]
> On a Fog host, first run [\`mobilecoin fog status\`](fog-maintenance.md#check-a-host), and follow its advice.
> \`DATABASE_URL\`, \`--pccs-url\` and \`--sources-path\` correspond to \`database\`, \`pccs_url\` and \`archives\` in \`fog.toml\`.

Also run \`mobilecoin fog-report-cli\` with a user's address every hour. If it fails, your users cannot be paid, so check the
report server and then ingest. If you run an overseer, confirm with \`GET /status\` that it is enabled.

\`FogBackupFailed\` fires if the database's weekly backup or its hourly archive check fails, and stays active until that job succeeds. Check that the
backup storage is mounted and not full, and [run the job manually](fog-recovery.md#archive-continuously) to see the error. After a successful
manual run, the alert can take about an hour to clear.

## Notifications

After [Go live](fog-go-live.md), an alert [mutes those that follow from it](../../deploy/fog/alertmanager.yaml), so each cause sends one notification.
Each machine has its own Alertmanager, because either can be lost. If both are running, both send that notification, with the same \`groupKey\`, by
which your pager can merge them.

| Outage | Notification |
|---|---|
| The database is down, or its machine is lost. | [\`RecoveryDatabaseIsUnreachable\`](#recoverydatabaseisunreachable) |
| The machine without the database is lost. | [\`NoIngestBackup\`](#noingestbackup) |
| The backup storage fails or hangs. | [\`RecoveryDatabaseArchivingFails\`](#recoverydatabasearchivingfails) |
| The network's archives are stalled. | [\`LedgerSyncIsStalled\`](alerts.md#ledgersyncisstalled) |
| An enclave freezes. | None if its [restart](monitoring.md#fog-hosts) is quick. Otherwise, the alert for that part's lag, such as [\`ViewIsStuck\`](#viewisstuck). |

An alert that can be a symptom waits up to two minutes longer for its cause. \`FogBackupFailed\` and \`RecoveryDatabaseConnectionsAreLost\` wait 20 minutes.

## Heartbeat

If Prometheus, Alertmanager or your webhook is broken, no alert can tell you so. To notice that, create a check at a heartbeat service, which notifies
you when requests *stop* arriving, and allow it five minutes. Set \`fog_heartbeat_webhook\` in the inventory to its URL, and
[run the playbook again](fog-go-live.md#run-the-playbook-again). To watch each machine separately, set a different URL under each of the inventory's hosts.

Each machine then posts the \`Heartbeat\` alert to that URL every minute or two. It pauses for 15 minutes whenever a notification cannot be delivered, so a
broken webhook is noticed at the first alert that it loses. If the heartbeat stops, read \`journalctl --unit prometheus --unit prometheus-alertmanager\`.
Without the setting, the heartbeat is sent nowhere.

## Alerts
`;

/** Returns the runbook pages that the alerts link to, keyed by their paths in the repository. */
export function alertPages(): ReadonlyMap<string, string> {
  // Installed rules of earlier releases link to Fog's alerts on the general page, so their anchors remain there.
  const groups = ALERTS.map((group) => {
    const entries = group.alerts.map(group === fogAlerts ? formatFogLink : formatEntry);
    return `## ${group.title}\n\n${entries.join("\n")}`;
  });
  return new Map([
    [`docs/operators/${GENERAL_PAGE}`, [INTRODUCTION, ...groups].join("\n")],
    [`docs/operators/${FOG_PAGE}`, [FOG_INTRODUCTION, ...fogAlerts.alerts.map(formatEntry)].join("\n")],
  ]);
}

function formatFogLink({ name }: Alert): string {
  const anchor = name.toLowerCase();
  return `<a id="${anchor}"></a>[${name}](${FOG_PAGE}#${anchor})\n`;
}

function formatEntry({ name, severity, lasting, summary, todo, fogHostTodo }: Alert): string {
  const delay = lasting === "0m" ? "immediately" : `after ${lasting}`;
  const opening = `### ${name}\n\n**${withPlaceholders(summary)}** (${severity}, ${delay}).`;
  if (fogHostTodo === undefined) return `${opening} ${todo}\n`;
  return `${opening}\n\n**Fog hosts:** ${fogHostTodo}\n\n**Other servers:** ${todo}\n`;
}

/** Returns the summary with its Prometheus template expressions replaced by readable placeholders. */
function withPlaceholders(summary: string): string {
  return summary
    .replace(/\{\{ (?:if [^}]*|end) \}\}/g, "")
    .replace(/\{\{ \$labels\.remote_responder_id \}\}/g, "ARCHIVE")
    .replace(/\{\{ \$labels\.job \}\} /g, "")
    .replace(/\{\{ \$labels\.instance \}\}/g, "SERVER")
    .replace(/\{\{ \$labels\.(\w+) \}\}/g, (_, label: string) => label.toUpperCase())
    .replace(/\{\{ \$value[^}]*\}\}/g, "N");
}
