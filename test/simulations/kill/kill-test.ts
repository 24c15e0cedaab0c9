import { spawn } from "node:child_process";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { verifyChain } from "@mobilecoin-ts/ledger";
import { numberedBlock } from "@mobilecoin-ts/ledger/testing";
import { blocksOf, LedgerStore, verifyLedger } from "@mobilecoin-ts/ledger-store";
import { convertLedger } from "../../../packages/node/ledger-store/src/convert-ledger.ts";

const appender = fileURLToPath(new URL("append-blocks.ts", import.meta.url));
const deferrer = fileURLToPath(new URL("defer-blocks.ts", import.meta.url));

/** The steps of a long sync and a conversion, each with the maximum delay before its kill, in milliseconds. */
const STEPS = Object.entries({ deferring: 20, indexing: 5, revealing: 5, discarding: 5, converting: 60 });

/** The maximum delay, in milliseconds, between seeing the expected output and killing the process. */
const MAX_RUN_MILLISECONDS = 60;

/** The number of recent blocks to verify after each kill. The whole chain is verified at the end. */
const RECENT_BLOCKS = 32n;

/** In every third round, another thread writes the ranges, as in a long catch-up. */
const THREADED_EVERY = 3;

export interface KillTestOptions {
  readonly folder: string;
  readonly kills: number;
  /** The source of randomness for the timing of the kills. */
  readonly random: () => number;
  readonly onKill?: (done: number, blockCount: bigint) => void;
}

export interface KillTestResult {
  readonly kills: number;
  readonly blockCount: bigint;
  /**
   * The number of times that the process was killed after it had stored a range but before it had reported all of it.
   */
  readonly blocksAhead: number;
}

/**
 * Starts a script that appends blocks, and kills it `delay` milliseconds after it prints `word`. Returns the index
 * of the last block that the process reported, and of the last block of the newest range that it started to write.
 */
async function runAndKill(words: readonly string[], word: string, delay: number) {
  const child = spawn(process.execPath, words, { stdio: ["ignore", "pipe", "inherit"] });
  let reported = "";
  const exited = new Promise<void>((resolve) => child.once("close", () => resolve()));
  child.stdout.setEncoding("utf8");
  let killing = false;
  child.stdout.on("data", (text: string) => {
    reported += text;
    if (killing || !reported.includes(word)) return;
    killing = true;
    setTimeout(() => child.kill("SIGKILL"), delay);
  });
  await exited;
  if (child.signalCode !== "SIGKILL")
    throw new Error(`the appender exited unexpectedly (exit code ${child.exitCode})`);
  const lines = reported.split("\n").slice(0, -1);
  const findLast = (prefix: string) =>
    lines.findLast((line) => line.startsWith(prefix))?.slice(prefix.length);
  const initial = BigInt(findLast("ready ")!) - 1n;
  return {
    lastReported: BigInt(findLast("appended ") ?? initial),
    rangeEnd: BigInt(findLast("writing ") ?? initial),
  };
}

/**
 * Repeatedly kills a process that appends ranges of blocks. After each kill, the ledger must open, be valid, and contain
 * every reported block, and either all or none of the newest range.
 *
 * @throws Error if a check fails. The message identifies the kill and the problem.
 */
export async function killTest({ folder, kills, random, onKill }: KillTestOptions): Promise<KillTestResult> {
  let blocksAhead = 0;
  let blockCount = 0n;
  for (let kill = 1; kill <= kills; kill++) {
    // In every other round, kill the process without waiting for its first block. In the remaining rounds, wait until
    // it has appended a block, so that the ledger grows even on a slow machine.
    const word = kill % 2 === 0 ? "ready" : "appended";
    const words = kill % THREADED_EVERY === 0 ? [folder, "threads"] : [folder];
    const { lastReported, rangeEnd } = await runAndKill(
      [appender, ...words],
      word,
      random() * MAX_RUN_MILLISECONDS,
    );
    await using store = LedgerStore.open(folder, { create: lastReported < 0n });
    blockCount = store.blockCount();
    if (![lastReported, rangeEnd].includes(blockCount - 1n)) {
      throw new Error(
        `after kill ${kill}: the ledger has ${blockCount} blocks, but the last reported block index was ${lastReported}, and the last range ends at ${rangeEnd}`,
      );
    }
    if (blockCount - 1n > lastReported) blocksAhead += 1;
    if (store.txOutCount() !== blockCount)
      throw new Error(`after kill ${kill}: the output count does not match the block count`);
    const from = blockCount > RECENT_BLOCKS ? blockCount - RECENT_BLOCKS : 0n;
    await verifyChain(blocksOf(store, from));
    onKill?.(kill, blockCount);
  }
  await using store = LedgerStore.open(folder, { readOnly: true });
  await verifyLedger(store);
  return { kills, blockCount, blocksAhead };
}

/**
 * Kills a process in each step of a long sync and a conversion in turn. After each kill, the visible ledger must be valid and
 * no reported block may be lost. A conversion must then produce a valid copy of exactly the visible blocks.
 *
 * @throws Error if a check fails.
 */
export async function killLongSync({ folder, kills, random, onKill }: KillTestOptions): Promise<void> {
  const [ledger, copy] = [join(folder, "ledger"), join(folder, "copy")];
  {
    await using store = LedgerStore.open(ledger, { create: true });
    if (store.blockCount() === 0n) store.appendBlock(numberedBlock(undefined));
  }
  for (let kill = 1; kill <= kills; kill++) {
    const [step, maxDelay] = STEPS[(kill - 1) % STEPS.length]!;
    const { lastReported } = await runAndKill([deferrer, ledger, copy], step, random() * maxDelay);
    await convertLedger(ledger, copy);
    {
      await using store = LedgerStore.open(ledger, { readOnly: true });
      await using converted = LedgerStore.open(copy, { readOnly: true });
      if (store.deferred.storedCount() <= lastReported)
        throw new Error(`after kill ${kill} (${step}): block ${lastReported} was reported, but is lost`);
      if (converted.deferred.storedCount() !== store.blockCount())
        throw new Error(`after kill ${kill} (${step}): the copy does not have exactly the visible blocks`);
      await verifyLedger(store);
      await verifyLedger(converted);
      onKill?.(kill, store.blockCount());
    }
    rmSync(copy, { recursive: true });
  }
}
