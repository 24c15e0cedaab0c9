/** A Prometheus alerting rule and its runbook entry. */
export interface Alert {
  readonly name: string;
  /** The PromQL expression. The alert is active while it returns any series. */
  readonly when: string;
  /** The time for which the condition must hold before the alert fires, such as `5m`. */
  readonly lasting: string;
  /** The severity. A critical alert should page the on-call operator. */
  readonly severity: "critical" | "warning";
  /** A one-sentence description of the problem. It may include labels, such as `{{ $labels.instance }}`. */
  readonly summary: string;
  /** A template that Prometheus appends to the summary, and that the runbook omits. */
  readonly details?: string;
  /**
   * The runbook entry in Markdown, which explains the alert and how to respond. Links are relative to `docs/reference`.
   */
  readonly todo: string;
  /** The procedure for a Fog host, if it differs from `todo` and goes beyond running `fog status`. */
  readonly fogHostTodo?: string;
  /** Sample series that trigger the alert within half an hour, in promtool's notation with one value per minute. */
  readonly example: Readonly<Record<string, string>>;
  /** PromQL label matchers, each of which must select an alert that `example` triggers. */
  readonly exampleLabels?: readonly string[];
  /** Sample series that must not trigger the alert. */
  readonly counterexample?: Readonly<Record<string, string>>;
}

export interface AlertGroup {
  readonly name: string;
  readonly title: string;
  readonly alerts: readonly Alert[];
}

/** Returns one of `doctor`'s phrases as the start of a runbook sentence. */
export function capitalize(phrase: string): string {
  return phrase.replace(/^./, (first) => first.toUpperCase());
}
