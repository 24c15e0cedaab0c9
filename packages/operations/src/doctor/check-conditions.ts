import { CHAIN_METRICS } from "@mobilecoin-ts/service/internal";
import { type Advice, readAdvice } from "../health/advice.ts";
import { COMPONENT_ACTIONS, SOURCE_COMPONENTS } from "../health/components.ts";
import { CONDITIONS, type Condition, describeCondition } from "../health/conditions.ts";
import type { Point, Sample } from "../health/samples.ts";
import type { Findings } from "./findings.ts";
import type { ServerResult } from "./server-check.ts";

/** A declared condition that holds. */
export interface Match extends Point {
  readonly name: string;
  readonly condition: Condition;
  /** The index of the affected server, or undefined if the condition is about the network as a whole. */
  readonly server: number | undefined;
}

/** Evaluates every declared condition on the servers' metrics, in a network that has at least `blockCount` blocks. */
export function findMatches(results: readonly Pick<ServerResult, "state">[], blockCount: bigint): Match[] {
  const samples = results.flatMap(({ state }, i) =>
    (state.samples ?? []).map(
      (sample): Sample => ({ ...sample, labels: { ...sample.labels, instance: `${i}` } }),
    ),
  );
  // Public ports have no metrics, but they show the network's height too.
  if (blockCount > 0n)
    samples.push({ name: CHAIN_METRICS.sourceBlocks.name, labels: {}, value: Number(blockCount) });
  return Object.entries(CONDITIONS).flatMap(([name, condition]) =>
    (condition.causes ?? condition).query.evaluate(samples).map(({ labels, value }) => {
      const server = labels.instance === undefined ? undefined : Number(labels.instance);
      return { name, condition, labels, value, server };
    }),
  );
}

/** Records the conditions that hold for one server, with the component that it is waiting for. */
export function reportMatches(
  { findings, about, state }: Omit<ServerResult, "server">,
  matches: readonly Match[],
): void {
  const isFallback = ({ condition }: Match) => Number(condition.finding === "fallback");
  for (const match of matches.toSorted((a, b) => isFallback(a) - isFallback(b))) {
    const { condition, labels } = match;
    if (condition.finding === "fallback" && !findings.isHealthy) continue;
    const findFact = ({ name }: { name: string }) =>
      state.samples?.find(
        (sample) =>
          sample.name === name && sample.labels.role === labels.role && sample.labels.part === labels.part,
      );
    const { notReadyReason, waitingFor, servedBlocks, sourceBlocks } = CHAIN_METRICS;
    const reason = findFact(notReadyReason)?.labels[notReadyReason.label];
    const unread = (findFact(sourceBlocks)?.value ?? Number.NaN) - (findFact(servedBlocks)?.value ?? 0);
    const source = Object.entries(SOURCE_COMPONENTS).find(([role]) => role === labels.role)?.[1];
    const component =
      findFact(waitingFor)?.labels[waitingFor.label] ??
      (condition.isFogLag && unread <= 0 ? source : undefined);
    const action = Object.entries(COMPONENT_ACTIONS).find(([name]) => name === component)?.[1];
    const cause = condition.causes?.explain(labels);
    const what = [
      cause?.what ?? describeMatch(match),
      ...(reason === undefined ? [] : [`not ready: ${reason}`]),
      ...(component === undefined ? [] : [`waiting for: ${component}`]),
    ].join("; ");
    const kind = condition.finding === "warning" ? "warning" : "problem";
    findings[kind](about, what, citeRunbook(match, cause?.advice ?? action ?? condition.advice));
  }
}

/** Records the conditions that name no server. They are warnings, because the active ingest server was not checked. */
export function reportNetworkMatches(findings: Findings, matches: readonly Match[]): void {
  for (const match of matches) {
    const advice = citeRunbook(
      match,
      `pass the admin port of every ingest server; if none is missing, ${readAdvice(match.condition.advice).text}`,
    );
    findings.warning("the given ingest servers", describeMatch(match), advice);
  }
}

function describeMatch({ condition, labels, value }: Match): string {
  return describeCondition(condition, (name) => (name === "value" ? `${value}` : (labels[name] ?? "")));
}

function citeRunbook({ name, condition }: Match, action: Advice): Advice {
  const { code, text } = readAdvice(action);
  const page = condition.isFogAlert ? "docs/reference/fog-alerts.md" : "docs/reference/alerts.md";
  return { code, text: `${text}; see ${name} in ${page}` };
}
