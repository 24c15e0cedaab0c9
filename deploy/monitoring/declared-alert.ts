import { CHAIN_METRICS } from "@mobilecoin-ts/service/internal";
import { CONDITIONS, type ConditionName, describeCondition } from "../../apps/cli/src/health/conditions.ts";
import type { Alert } from "./alert.ts";

/** Returns a template that appends a fact of the alert's server. A label would restart the alert whenever it changes. */
function appendFact(title: string, { name, label }: { name: string; label: string }): string {
  const selector = `${name}{network=%q,job=%q,instance=%q,role=%q}`;
  return `{{ with printf "${selector}" $labels.network $labels.job $labels.instance $labels.role | query }}; ${title}: {{ . | first | label "${label}" }}{{ end }}`;
}

/** Returns the rule for a condition that `doctor` also checks. The caller adds the runbook entry and the samples. */
export function declareAlert(name: ConditionName): Omit<Alert, "todo" | "example"> {
  const condition = CONDITIONS[name];
  const { query, lasting, severity } = condition;
  const what = describeCondition(condition, (placeholder) =>
    placeholder === "value" ? "{{ $value }}" : `{{ $labels.${placeholder} }}`,
  );
  return {
    name,
    when: query.promql,
    lasting,
    severity,
    summary: `{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}${what}`,
    details: `${appendFact("not ready", CHAIN_METRICS.notReadyReason)}${appendFact("waiting for", CHAIN_METRICS.waitingFor)}`,
  };
}
