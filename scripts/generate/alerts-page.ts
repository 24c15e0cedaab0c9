/** Builds the two runbooks from the alerts and log messages in `deploy/monitoring`, and from ingest's error codes. */
import { COMPONENT_ACTIONS, MAX_LAG, MAX_POLLING_LAG, readAdvice } from "@mobilecoin-ts/operations/health";
import { type Alert, capitalize } from "../../deploy/monitoring/alert.ts";
import { ALERTS } from "../../deploy/monitoring/alerts.ts";
import { BACKUP_ALERT, fogAlerts } from "../../deploy/monitoring/fog-alerts.ts";
import { FOG_LOG_MESSAGES } from "../../deploy/monitoring/fog-log-messages.ts";
import type { LogGroup } from "../../deploy/monitoring/log-message.ts";
import { LOG_MESSAGES } from "../../deploy/monitoring/log-messages.ts";
import { formatGeneratedPage, formatTable, joinParagraphs } from "../reference/markdown.ts";
import { parseErrors } from "./ingest-errors.ts";

/** Returns the pages, keyed by their paths in the repository. */
export function buildAlertPages(): ReadonlyMap<string, string> {
  return new Map([
    ["docs/reference/alerts.md", buildGeneralPage()],
    ["docs/reference/fog-alerts.md", buildFogPage()],
  ]);
}

function buildGeneralPage(): string {
  const components = Object.entries(COMPONENT_ACTIONS).map(([component, action]) => [
    `\`${component}\``,
    `${capitalize(readAdvice(action).text)}.`,
  ]);
  const groups = ALERTS.filter((group) => group !== fogAlerts);
  return formatGeneratedPage(
    "Errors and alerts",
    "Look up an alert by its name, and a [log message](#log-messages-and-errors) by its text. On a Fog host, start with [Fog errors and alerts](fog-alerts.md). To load the rules in [`alerts.yaml`](../../deploy/monitoring/alerts.yaml), see [Monitoring](../operators/monitoring.md).",
    "## Find the component at fault",
    "Resolve `ServerIsDown` and `ServerIsMissing` first. Other alerts end with `waiting for: COMPONENT` if the cause is known. [Follow these components](../operators/monitoring.md#find-the-component-at-fault) until you reach one that is down or names no other.",
    formatTable(["Component", "Action"], components),
    "## When a server is behind",
    `A server is behind if its height is more than ${MAX_LAG} blocks below its target, or more than ${MAX_POLLING_LAG} for ledger sync, the wallet service, the explorer, and the watcher on a single archive. The target is the highest height in its \`network\`, or the end of its block range if that is lower. The target of ledger distribution is its own ledger. These thresholds assume a block every few seconds, so adjust them for your network.`,
    "A server also counts as behind if it is below its target and has not advanced for five minutes. `mobilecoin doctor` has no history, so it cannot detect such a stall. It reports a lag that exceeds the threshold in two checks, two seconds apart.",
    ...groups.flatMap(({ title, alerts }) => [`## ${title}`, ...alerts.map(formatAlert)]),
    "## Log messages and errors",
    "These tables explain the servers' warnings and errors, except those that state their own fix. Long messages are shortened to their first words. The `err` or `reason` field has the underlying error. A server that fails to start prints the problem and the fix to standard error.",
    "LMDB prints `Write error:` to standard error itself. That line is not JSON, but the entries around it are intact.",
    ...LOG_MESSAGES.map(formatLogGroup),
  );
}

function buildFogPage(): string {
  return formatGeneratedPage(
    "Fog errors and alerts",
    "Look up an [alert](#alerts) by its name, and a [log message](#log-messages) or an [ingest error](#ingest-errors) by its text. If a machine, a key or the database is lost, go directly to [Recover Fog](../operators/fog-recovery.md).",
    "Fog also raises the [alerts of all servers](alerts.md#all-servers), such as [`ServerIsDown`](alerts.md#serverisdown). [Monitor Fog](../operators/fog-monitoring.md) explains how notifications reach you.",
    "> [!NOTE]\n> On a Fog host, first run [`mobilecoin fog status`](../operators/fog-maintenance.md#check-a-host), and follow its advice.\n> `DATABASE_URL`, `--pccs-url` and `--sources-path` correspond to `database`, `pccs_url` and `archives` in `fog.toml`.",
    "## Alerts",
    ...[...fogAlerts.alerts, BACKUP_ALERT].map(formatAlert),
    "## Log messages",
    "Long messages are shortened, and those that state their own fix are omitted. See also the messages of [ledger sync](alerts.md#ledger-sync-messages) and [all servers](alerts.md#messages-of-all-servers).",
    ...FOG_LOG_MESSAGES.map(formatLogGroup),
    "## Ingest errors",
    "An ingest server logs these errors in `err`, or returns them to commands, which omit the code. The subcommands belong to `mobilecoin fog-ingest-client`.",
    ...parseErrors().flatMap(({ code, cause, messages, remedy }) => [
      `### ${code}`,
      `${cause} The message contains ${messages.map(quote).join(" or ")}.`,
      remedy,
    ]),
  );
}

const quote = (text: string) => `\`${text}\``;

function formatAlert({
  name,
  severity,
  lasting,
  summary,
  todo,
  fogHostTodo,
}: Omit<Alert, "when" | "example">): string {
  const delay = lasting === "0m" ? "immediately" : `after ${lasting}`;
  const opening = `### ${name}\n\n**${withPlaceholders(summary)}** (${severity}, ${delay}).`;
  if (fogHostTodo === undefined) return `${opening} ${todo}`;
  return joinParagraphs(opening, `**Fog hosts:** ${fogHostTodo}`, `**Other servers:** ${todo}`);
}

function formatLogGroup({ title, note = "", entries }: LogGroup): string {
  const rows = entries.map(({ messages, remedy }) => [messages.map(quote).join(", "), remedy]);
  return joinParagraphs(`### ${title}`, note, formatTable(["Message", "Response"], rows));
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
