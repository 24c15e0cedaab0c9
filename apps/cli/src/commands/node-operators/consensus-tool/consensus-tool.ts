import { setTimeout as sleep } from "node:timers/promises";
import { ConsensusError, type LastBlockInfo } from "@mobilecoin-ts/consensus";
import { readScpLog } from "@mobilecoin-ts/consensus/node";
import { UserError } from "@mobilecoin-ts/operations";
import { type NodeConnection, type OpenNode, openNode } from "@mobilecoin-ts/operations/chain";
import { interruptible } from "../../../core/interruptible.ts";
import { printLine, type Terminal } from "../../../terminal/terminal.ts";
import { describeScpEvent } from "./describe-scp-event.ts";

export interface WaitOptions {
  /** Seconds between polls. */
  readonly period: number;
}

export const NOTHING_CHANGED = "nothing was changed: this command is read-only";

/** Implements the `mobilecoin consensus-tool` subcommands. */
export class ConsensusTool {
  readonly #terminal: Terminal;
  readonly #open: OpenNode;

  constructor(terminal: Terminal, open: OpenNode = openNode) {
    this.#terminal = terminal;
    this.#open = open;
  }

  status(uris: readonly string[]): Promise<void> {
    return this.#withNodes(uris, async (nodes, signal) => {
      for (const { uri, client } of nodes) {
        const info = await client.lastBlockInfo(signal).catch((cause: unknown) => {
          signal.throwIfAborted();
          throw new UserError(`cannot get the status of ${uri}`, { cause });
        });
        printLine(this.#terminal, `${uri}: ${formatStatus(info)}`);
      }
    });
  }

  waitForBlock(
    uris: readonly string[],
    { index, period }: WaitOptions & { readonly index: bigint },
  ): Promise<void> {
    return this.#withNodes(uris, async (nodes, signal) => {
      for (;;) {
        const last = await lastIndices(this.#terminal, nodes, signal);
        if (last?.every((reached) => reached >= index)) return;
        await sleep(period * 1000, undefined, { signal });
      }
    });
  }

  waitForQuiet(
    uris: readonly string[],
    { period, beyondBlock }: WaitOptions & { readonly beyondBlock?: bigint },
  ): Promise<void> {
    return this.#withNodes(uris, async (nodes, signal) => {
      let before: readonly bigint[] | undefined;
      for (;;) {
        const last = await lastIndices(this.#terminal, nodes, signal);
        const highest = last === undefined ? undefined : highestOf(last);
        const isQuiet =
          last !== undefined && before !== undefined && last.every((index, i) => index === before?.[i]);
        if (isQuiet && highest !== undefined && (beyondBlock === undefined || highest > beyondBlock)) {
          return printLine(this.#terminal, highest.toString());
        }
        before = last;
        await sleep(period * 1000, undefined, { signal });
      }
    });
  }

  printScpLog(directory: string, slot: bigint | undefined): void {
    printScpLog(this.#terminal, directory, slot);
  }

  async #withNodes(
    uris: readonly string[],
    use: (nodes: readonly NodeConnection[], signal: AbortSignal) => Promise<void>,
  ): Promise<void> {
    await using opened = new AsyncDisposableStack();
    const nodes = nodeUris(uris).map((uri) => opened.use(this.#open(uri, "")));
    await interruptible(NOTHING_CHANGED, (signal) => use(nodes, signal));
  }
}

function printScpLog(terminal: Terminal, directory: string, slot: bigint | undefined): void {
  let printed: bigint | undefined;
  try {
    for (const { slotIndex, time, event } of readScpLog(directory, slot)) {
      if (slotIndex !== printed) printLine(terminal, `slot ${slotIndex}`);
      printed = slotIndex;
      printLine(terminal, `  ${time.toISOString()}  ${describeScpEvent(event)}`);
    }
  } catch (cause) {
    throw new UserError(
      `${directory} contains no consensus log${slot === undefined ? "" : ` for slot ${slot}`}`,
      {
        cause,
        advice: "a node writes this log when it is started with --scp-debug-dump",
      },
    );
  }
  if (printed === undefined) printLine(terminal, "The log is empty.");
}

function nodeUris(uris: readonly string[]): string[] {
  const present = uris
    .flatMap((list) => list.split(","))
    .map((uri) => uri.trim())
    .filter((uri) => uri !== "");
  if (present.length > 0) return present;
  throw new UserError("no consensus node was specified", {
    advice: "pass a URI such as insecure-mc://localhost:3200, or set MC_PEER",
  });
}

function highestOf(indices: readonly bigint[]): bigint {
  let highest = 0n;
  for (const index of indices) if (index > highest) highest = index;
  return highest;
}

/**
 * Returns each node's last block index, or undefined if a node is unavailable and may still be starting. Throws on any
 * other error.
 */
async function lastIndices(
  terminal: Terminal,
  nodes: readonly NodeConnection[],
  signal: AbortSignal,
): Promise<readonly bigint[] | undefined> {
  const results = await Promise.allSettled(nodes.map(({ client }) => client.lastBlockInfo(signal)));
  const indices: bigint[] = [];
  for (const [i, result] of results.entries()) {
    if (result.status === "fulfilled") {
      indices.push(result.value.index);
      continue;
    }
    signal.throwIfAborted();
    const { reason } = result as { readonly reason: unknown };
    if (!(reason instanceof ConsensusError) || reason.code !== "NodeUnavailable") throw reason;
    terminal.err.write(`${nodes[i]?.uri}: ${reason.message}\n`);
  }
  return indices.length === nodes.length ? indices : undefined;
}

/** Formats a node's status as the reference implementation does, with integers at full precision. */
function formatStatus({ index, minimumFees, networkBlockVersion }: LastBlockInfo): string {
  const fees = [...minimumFees].map(([tokenId, fee]) => `    "${tokenId}": ${fee}`);
  return [
    "{",
    `  "block_index": ${index},`,
    fees.length === 0 ? '  "minimum_fees": {},' : `  "minimum_fees": {\n${fees.join(",\n")}\n  },`,
    `  "network_block_version": ${networkBlockVersion}`,
    "}",
  ].join("\n");
}
