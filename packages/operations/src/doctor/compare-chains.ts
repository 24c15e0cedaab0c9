/**
 * Finds forks. A block id covers all earlier blocks, so two nodes are on one chain if they agree on the latest block that
 * both have. Doctor therefore reads each node's origin block, and its block at each other node's height. A fork may have
 * started before the block that it reports.
 */
import { reasonOf } from "@mobilecoin-ts/runtime";
import type { Findings } from "./findings.ts";
import { isWithheld } from "./report-failure.ts";
import type { Chain, CheckSettings } from "./server-check.ts";

export const FORK_RUNBOOK = "docs/operators/restarts.md#recover-from-a-fork";
export const FORK_ADVICE = `stop all payments, contact the other operators, and follow ${FORK_RUNBOOK}`;

interface NamedChain {
  readonly about: string;
  readonly chain: Chain;
}

interface ReadChain extends NamedChain {
  readonly ids: ReadonlyMap<bigint, string>;
}

/** Reports nodes that have different blocks at the same height, and lists the nodes that could not be compared. */
export async function compareChains(
  findings: Findings,
  servers: readonly { readonly about: string; readonly state: { readonly chain?: Chain | undefined } }[],
  settings: CheckSettings,
): Promise<void> {
  const chains = servers.flatMap(({ about, state: { chain } }) => (chain ? [{ about, chain }] : []));
  if (chains.length < 2) return;
  const heights = [...new Set([0n, ...chains.map(({ chain }) => chain.lastIndex)])].sort((a, b) =>
    a < b ? -1 : 1,
  );
  const nodes = await Promise.all(chains.map((node) => readChain(findings, node, heights, settings)));
  const pairs = nodes.flatMap((a, i) => nodes.slice(i + 1).map((b) => [a, b] as const));
  // A fork shows at every later height too, so each pair is reported only once.
  let open = pairs;
  for (const height of heights) {
    const agreeing = open.filter(([a, b]) => {
      const [first, second] = [a.ids.get(height), b.ids.get(height)];
      return first === undefined || second === undefined || first === second;
    });
    if (agreeing.length < open.length) reportFork(findings, nodes, height);
    open = agreeing;
  }
  const unknown = open.filter(([a, b]) => {
    const { lastIndex } = a.chain.lastIndex < b.chain.lastIndex ? a.chain : b.chain;
    return !a.ids.has(lastIndex) || !b.ids.has(lastIndex);
  });
  if (unknown.length < pairs.length) findings.checked("the nodes' block ids");
  for (const [a, b] of unknown)
    findings.skip(`whether ${a.about} and ${b.about} are on the same chain, because ${explainGap(a, b)}`);
}

function explainGap(a: NamedChain, b: NamedChain): string {
  const higher = a.chain.lastIndex > b.chain.lastIndex ? a : b;
  return higher.chain.lastId === undefined || a.chain.lastIndex === b.chain.lastIndex
    ? "their block ids could not be read"
    : `${higher.about} reports only its latest block; pass that node's client or peer URI too`;
}

async function readChain(
  findings: Findings,
  { about, chain }: NamedChain,
  heights: readonly bigint[],
  settings: CheckSettings,
): Promise<ReadChain> {
  const wanted = heights.filter((height) => height <= chain.lastIndex);
  try {
    return { about, chain, ids: await chain.readIds(wanted, settings) };
  } catch (error) {
    if (!isWithheld(error) && settings.signal?.aborted !== true) {
      findings.warning(
        about,
        `its blocks were not compared with the other nodes': ${reasonOf(error)}`,
        "run doctor again with a longer --timeout, or read the node's log",
      );
    }
    return { about, chain, ids: new Map() };
  }
}

function reportFork(findings: Findings, nodes: readonly ReadChain[], height: bigint): void {
  const holders = nodes.filter(({ ids }) => ids.has(height));
  const list = (group: readonly ReadChain[]) => group.map(({ about }) => about).join(", ");
  const sides = [...Map.groupBy(holders, ({ ids }) => ids.get(height))]
    .map(([id, group]) => `${id} on ${list(group)}`)
    .join(", but ");
  if (height > 0n)
    findings.problem(list(holders), `the chain has forked: block ${height} is ${sides}`, FORK_ADVICE);
  else {
    findings.problem(
      list(holders),
      `the nodes have different origin blocks: block 0 is ${sides}`,
      `check that the nodes belong to one network and use the same --origin-block-path; if they should, ${FORK_ADVICE}`,
    );
  }
}
