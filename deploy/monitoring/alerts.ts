import { readFileSync } from "node:fs";
import { COMPONENT_ACTIONS, readAdvice } from "@mobilecoin-ts/operations/health";
import { replaceGeneratedPart } from "../generated-part.ts";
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

/** Returns the runbook pages with their generated parts updated, keyed by their paths in the repository. */
export function alertPages(): ReadonlyMap<string, string> {
  const groups = ALERTS.filter((group) => group !== fogAlerts).map(
    ({ title, alerts }) => `## ${title}\n\n${alerts.map(formatEntry).join("\n")}`,
  );
  return new Map([
    fillPage(GENERAL_PAGE, {
      "table of components": formatComponents(),
      "list of alerts": groups.join("\n"),
    }),
    fillPage(FOG_PAGE, { "list of alerts": fogAlerts.alerts.map(formatEntry).join("\n") }),
  ]);
}

/** Returns a page's path, and its text with the given content between the markers of each part. */
function fillPage(page: string, parts: Readonly<Record<string, string>>): [string, string] {
  const path = `docs/operators/${page}`;
  let text = readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");
  for (const [part, content] of Object.entries(parts))
    text = replaceGeneratedPart(path, text, part, content.trimEnd());
  return [path, text];
}

function formatComponents(): string {
  const rows = Object.entries(COMPONENT_ACTIONS).map(
    ([component, action]) => `| \`${component}\` | ${capitalize(readAdvice(action).text)}. |`,
  );
  return `| Component | Action |\n|---|---|\n${rows.join("\n")}`;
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
