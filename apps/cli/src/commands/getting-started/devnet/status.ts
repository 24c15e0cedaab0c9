import type { DevnetNodeStatus } from "@mobilecoin-ts/devnet";
import { pause, systemClock } from "@mobilecoin-ts/runtime";
import { isInBackground } from "../../../terminal/foreground.ts";
import { type Terminal, tableLines, writeAndWait } from "../../../terminal/terminal.ts";
import { LivePage } from "./live-page.ts";

/** The refresh interval, in milliseconds. */
const REFRESH_MS = 1000;

const HEADER = ["node", "state", "block", "block id", "peers", "mempool", "last slot", "now"];

/** The column legend for the help text. */
export const STATUS_COLUMNS = `
Columns:
  block      index of the last block in the node's ledger, and the start of its id
  peers      reachable peers out of configured peers
  mempool    transactions waiting for a block
  last slot  last block for which the node took part in consensus since it started
  now        consensus phase of the next block: idle, nominate, prepare, commit, externalize
`;

const ID_DIGITS = 12;
const MAX_NOTICES = 5;

/** Returns the status table for a network's nodes, followed by a summary. */
export function statusLines(nodes: readonly DevnetNodeStatus[]): string[] {
  return [...tableLines([HEADER, ...nodes.map(rowOf)]), ...summaryOf(nodes)];
}

function rowOf(node: DevnetNodeStatus): string[] {
  const { name, running, blockCount, lastBlockId = "", pendingValues = 0, lastSlot, phase = "" } = node;
  if (!running) return [name, "stopped"];
  if (blockCount === undefined) return [name, "no response"];
  return [
    name,
    node.behind === true ? "catching up" : node.hasQuorum ? "in sync" : "no quorum",
    `${blockCount - 1n}`,
    lastBlockId.slice(0, ID_DIGITS),
    `${node.reachablePeers}/${node.dialledPeers}`,
    `${pendingValues}`,
    `${lastSlot ?? "none"}`,
    phase,
  ];
}

function summaryOf(nodes: readonly DevnetNodeStatus[]): string[] {
  const running = nodes.filter((node) => node.running);
  if (running.length === 0) return ["No node is running."];
  const cutOff = nodes.filter((node) => node.cutOff).map(({ name }) => name);
  return [
    agreementOf(running),
    ...(running.some(({ hasQuorum }) => hasQuorum)
      ? []
      : ["No node has a quorum. Payments will wait until more nodes are running and connected."]),
    ...(cutOff.length === 0
      ? []
      : [
          `Partitioned from the other nodes: ${cutOff.join(", ")} (to reconnect, run: mobilecoin devnet heal)`,
        ]),
  ];
}

/** Describes whether the running nodes agree on the last block. */
function agreementOf(running: readonly DevnetNodeStatus[]): string {
  const highest = running.reduce((max, { blockCount = 0n }) => (blockCount > max ? blockCount : max), 0n);
  if (highest === 0n) return "No running node is responding.";
  const leading = running.filter(({ blockCount }) => blockCount === highest);
  const block = `block ${highest - 1n}`;
  if (new Set(leading.map(({ lastBlockId }) => lastBlockId)).size > 1) {
    return `FORK: the nodes disagree on block ${highest - 1n}.`;
  }
  if (running.length === 1) return `The only running node has ${block}.`;
  return leading.length === running.length
    ? `All ${running.length} running nodes have ${block}.`
    : `${leading.length} of ${running.length} running nodes have ${block}.`;
}

/**
 * Shows the node status every second until the signal aborts. On a terminal, the table is redrawn in place. Otherwise,
 * each update is appended to the output.
 *
 * @param status Returns the current status, or undefined to stop.
 * @param footer The last lines shown on a terminal.
 * @param notices The messages shown below the table, oldest first.
 */
export async function showStatus(
  { out }: Terminal,
  status: () => Promise<readonly DevnetNodeStatus[] | undefined>,
  signal: AbortSignal,
  footer: readonly string[],
  notices: readonly string[] = [],
): Promise<void> {
  let page = process.stdout.isTTY === true ? new LivePage(process.stdout) : undefined;
  while (!signal.aborted) {
    const nodes = await status();
    if (nodes === undefined) return;
    const lines = [...statusLines(nodes), ...notices.slice(-MAX_NOTICES)];
    if (page === undefined) await writeAndWait(out, `${lines.join("\n")}\n\n`);
    // A background job must not draw over the shell's output, and starts a new page when it returns.
    else if (isInBackground()) page = new LivePage(process.stdout);
    else page.show([...lines, ...footer]);
    await pause(systemClock, REFRESH_MS, signal);
  }
}
