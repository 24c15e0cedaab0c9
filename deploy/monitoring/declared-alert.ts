import {
  CONDITIONS,
  type ConditionName,
  describeCondition,
  SOURCE_COMPONENTS,
} from "@mobilecoin-ts/operations/health";
import { CHAIN_METRICS } from "@mobilecoin-ts/service/internal";
import type { Alert } from "./alert.ts";

const SERVER = "{network=%[1]q,job=%[2]q,instance=%[3]q,role=%[4]q,exported_role=%[5]q,part=%[6]q}";

/** Opens a template block that runs if a query about the alert's server has a result. */
function openQuery(query: string): string {
  return `{{ with printf "${query}" $labels.network $labels.job $labels.instance $labels.role $labels.exported_role $labels.part | query }}`;
}

/** Returns a template that appends a fact of the alert's server. A label would restart the alert whenever it changes. */
function appendFact(title: string, { name, label }: { name: string; label: string }, otherwise = ""): string {
  const fact = `; ${title}: {{ or (. | first | label "exported_${label}") (. | first | label "${label}") }}`;
  return `${openQuery(`${name}${SERVER}`)}${fact}${otherwise && `{{ else }}${otherwise}`}{{ end }}`;
}

/** A template that names the server's source if the server has all of its blocks. */
const WAITING_FOR_SOURCE = [
  openQuery(`${CHAIN_METRICS.servedBlocks.name}${SERVER} >= ${CHAIN_METRICS.sourceBlocks.name}${SERVER}`),
  "; waiting for: ",
  ...Object.entries(SOURCE_COMPONENTS).map(
    ([role, component]) =>
      `{{ if eq (or $labels.exported_role $labels.role) "${role}" }}${component}{{ end }}`,
  ),
  "{{ end }}",
].join("");

/** Returns the rule for a condition that `doctor` also checks. The caller adds the runbook entry and the samples. */
export function declareAlert(name: ConditionName): Omit<Alert, "todo" | "example"> {
  const condition = CONDITIONS[name];
  const { query, lasting, severity, isFogLag } = condition;
  const what = describeCondition(condition, (placeholder) =>
    placeholder === "value" ? "{{ $value }}" : `{{ $labels.${placeholder} }}`,
  );
  return {
    name,
    when: query.promql,
    lasting,
    severity,
    summary: `{{ if $labels.instance }}{{ $labels.instance }}: {{ end }}${what}`,
    details: `${appendFact("not ready", CHAIN_METRICS.notReadyReason)}${appendFact("waiting for", CHAIN_METRICS.waitingFor, isFogLag && WAITING_FOR_SOURCE)}`,
  };
}
