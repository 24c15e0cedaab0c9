import type { AlertGroup } from "./alert.ts";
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

/**
 * The base URL of the runbooks. Operators can override it with `manual` in Prometheus's `external_labels`, which is the URL
 * of their copy of `docs/operators`.
 */
const MANUAL = "{{ with $externalLabels.manual }}{{ . }}/../reference{{ else }}docs/reference{{ end }}";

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
