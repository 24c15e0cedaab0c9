import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { ed25519PublicKey } from "@mobilecoin-ts/crypto";
import { archiveBlockPath, encodeArchiveBlock } from "@mobilecoin-ts/ledger";
import { LedgerStore, verifyLedger } from "@mobilecoin-ts/ledger-store";
import { fileDestination } from "@mobilecoin-ts/ledger-sync";
import type { RunningServer } from "@mobilecoin-ts/service";
import { afterAll, beforeAll, expect, test } from "vitest";
import { serveNode } from "../../../packages/node/ledger-sync/src/testing/node-server.ts";
import { sampleChain } from "../../../packages/node/ledger-sync/src/testing/sample-chain.ts";
import { startMobilecoin } from "../../testkit/cli/mobilecoin.ts";
import type { RunningCommand } from "../../testkit/cli/running-command.ts";

const KILLS = 5;
/** The maximum delay between a run's first block and the kill. */
const MAX_RUN_MS = 40;

/**
 * The number of blocks added to the archive per run, chosen so that no run reaches the end of the chain before it is
 * killed.
 */
const BLOCKS_A_RUN = 30;

const chain = sampleChain(BLOCKS_A_RUN * (KILLS + 1));
let directory: string;
let node: RunningServer;

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "sync-kill-"));
  const publicKey = ed25519PublicKey(new Uint8Array(32).fill(1));
  node = await serveNode(chain, { responderId: "node.test:8443", publicKey });
});

afterAll(async () => {
  await node.close({ graceMs: 0 });
  rmSync(directory, { recursive: true, force: true });
});

/** Publishes the blocks for the next run. */
async function publish(run: number): Promise<void> {
  const archive = fileDestination(join(directory, "archive"));
  for (const data of chain.slice(run * BLOCKS_A_RUN, (run + 1) * BLOCKS_A_RUN))
    await archive.write(archiveBlockPath(data.block.index), encodeArchiveBlock(data));
}

function startSync(ledger: string, ...options: readonly string[]): RunningCommand {
  const archive = `${pathToFileURL(join(directory, "archive")).href}/`;
  const words = ["ledger-sync", "--ledger-db", ledger, "--peer", `insecure-mc://127.0.0.1:${node.port}/`];
  return startMobilecoin([...words, "--tx-source-url", archive, "--log", "debug", ...options]);
}

test(`syncing resumes after ${KILLS} kills with no lost or corrupted blocks`, async () => {
  const ledger = join(directory, "ledger");
  let reached = 0n;
  for (let kill = 0; kill < KILLS; kill++) {
    await publish(kill);
    await using syncing = startSync(ledger);
    await syncing.says(/block appended/);
    await new Promise((resolve) => setTimeout(resolve, (MAX_RUN_MS * kill) / KILLS));
    syncing.kill("SIGKILL");
    const { status, err } = await syncing.ended;
    expect(status).toBeNull();
    const reportedBlocks = [...err.matchAll(/"block":"(\d+)"/g)].map(([, index]) => BigInt(index!));
    await using store = LedgerStore.open(ledger, { readOnly: true });
    const count = store.blockCount();
    expect(count).toBeGreaterThan(reportedBlocks.at(-1)!);
    expect(count).toBeGreaterThan(reached);
    expect(store.latestBlock()).toEqual(chain[Number(count) - 1]!.block);
    reached = count;
  }
  await publish(KILLS);
  await using last = startSync(ledger, "--once");
  expect(await last.ended).toMatchObject({ status: 0 });
  await using store = LedgerStore.open(ledger, { readOnly: true });
  expect((await verifyLedger(store)).blocks).toBe(chain.length);
  expect(store.latestBlock()).toEqual(chain.at(-1)!.block);
});
