import { spawn, spawnSync } from "node:child_process";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { AccountKey } from "@mobilecoin-ts/account";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import type { NetworkState, ProposeOutcome } from "@mobilecoin-ts/sdk";
import { nodeThreads, StoreAccess } from "@mobilecoin-ts/sdk/files";
import { DATA_FILE } from "../../packages/node/ledger-store/src/data-file.ts";
import { checkedBlocks } from "../../packages/wallet/sdk/src/scan/checked-blocks.ts";
import { ThreadChecker } from "../../packages/wallet/sdk/src/scan/thread-checker.ts";
import { nextBlock } from "../../test/testkit/ledger/synthetic-ledger.ts";
import { median } from "../../test/testkit/runs/median.ts";
import type { VerifyCost } from "./verify-process.ts";

const APPENDED_BLOCKS = 200;
const APPENDED_OUTPUTS = 10;
const PROOFS = 5_000;
/** The number of cold-cache proofs. It is small because each proof pulls more of a small ledger into the cache. */
const COLD_PROOFS = 50;
const OPENINGS = 20;
/** The number of recent blocks to scan, as a wallet would after being offline for a while. */
const SCANNED_BLOCKS = 1_000;

/** The costs of common ledger operations. */
export interface UseFigures {
  readonly fileBytes: number;
  /** The median time to append a block of ten outputs and ten key images. */
  readonly appendMs: number;
  /** The median time to build a membership proof with a warm page cache. */
  readonly proofUs: number;
  /**
   * The median time to build a membership proof with a cold page cache, or undefined if the cache cannot be dropped.
   */
  readonly coldProofUs: number | undefined;
  readonly scanUs: number;
  readonly openMs: number;
}

/** Measures operations on a ledger created by `growLedger`. Appends blocks to it as a side effect. */
export async function measureUse(directory: string): Promise<UseFigures> {
  const openMs = await openingTime(directory);
  let measurements: Omit<UseFigures, "coldProofUs">;
  {
    await using store = LedgerStore.open(directory);
    const scanUs = await scanTime(store);
    const proofUs = proofTime(store);
    measurements = {
      fileBytes: store.fileSize(),
      openMs,
      scanUs,
      proofUs,
      appendMs: await appendTime(store),
    };
  }
  // Run this last, because dropping the page cache would slow down the other measurements.
  return { ...measurements, coldProofUs: await coldProofTime(directory) };
}

/** Returns the median time to open the ledger and read a node's startup state, in milliseconds. */
async function openingTime(directory: string): Promise<number> {
  const times: number[] = [];
  for (let i = 0; i < OPENINGS; i++) {
    const start = performance.now();
    const store = LedgerStore.open(directory);
    store.latestBlock();
    store.rootElement();
    store.allActiveMintConfigs();
    times.push(performance.now() - start);
    await store.close();
  }
  return median(times);
}

async function appendTime(store: LedgerStore): Promise<number> {
  const times: number[] = [];
  for (let i = 0; i < APPENDED_BLOCKS; i++) {
    const data = nextBlock(store, APPENDED_OUTPUTS);
    const start = performance.now();
    store.appendBlock(data);
    times.push(performance.now() - start);
    await store.flush();
  }
  return median(times);
}

/** Returns the median time to build a membership proof with a warm cache, in microseconds. */
function proofTime(store: LedgerStore): number {
  const indices = someOutputs(store, PROOFS);
  const times = indices.map((index) => {
    store.membershipProofs([index]);
    return timeOfProof(store, index);
  });
  return median(times);
}

async function coldProofTime(directory: string): Promise<number | undefined> {
  // With these options, GNU dd evicts the file from the page cache.
  const options = [`if=${join(directory, DATA_FILE)}`, "iflag=nocache", "count=0"];
  if (spawnSync("dd", options, { stdio: "ignore" }).status !== 0) return undefined;
  await using store = LedgerStore.open(directory, { readOnly: true });
  return median(someOutputs(store, COLD_PROOFS).map((index) => timeOfProof(store, index)));
}

/** Returns `count` random output indices. */
function someOutputs(store: LedgerStore, count: number): bigint[] {
  const outputs = Number(store.txOutCount());
  return Array.from({ length: count }, () => BigInt(Math.floor(Math.random() * outputs)));
}

function timeOfProof(store: LedgerStore, index: bigint): number {
  const start = performance.now();
  store.membershipProofs([index]);
  return (performance.now() - start) * 1000;
}

/** A read-only ledger on disk. */
class BenchLedger extends StoreAccess {
  readonly store: LedgerStore;

  constructor(store: LedgerStore) {
    super();
    this.store = store;
  }

  async networkState(): Promise<NetworkState> {
    return { ...(await this.heights()), blockVersion: 4, minimumFees: new Map() };
  }

  async propose(): Promise<ProposeOutcome> {
    throw new Error("the benchmark ledger does not accept transactions");
  }
}

/** Returns the scan time per output in microseconds, using a wallet's default number of threads. */
async function scanTime(store: LedgerStore): Promise<number> {
  const access = new BenchLedger(store);
  const { highestTokenId } = await access.heights();
  const { viewPrivateKey } = AccountKey.random();
  using checker = new ThreadChecker({ viewPrivateKey, highestTokenId }, nodeThreads());
  const end = store.blockCount();
  const scan = async (from: bigint): Promise<number> => {
    const start = performance.now();
    let outputs = 0;
    for await (const blocks of checkedBlocks(access.blocks(from, end), checker))
      outputs += blocks.reduce((sum, { checked }) => sum + checked.count, 0);
    return ((performance.now() - start) * 1000) / outputs;
  };
  // Warm up, because the threads start only when the first blocks arrive.
  await scan(end - 100n);
  return scan(end > SCANNED_BLOCKS ? end - BigInt(SCANNED_BLOCKS) : 0n);
}

/** Measures ledger verification in a separate process, to isolate its memory usage. */
export async function measureVerifying(directory: string): Promise<VerifyCost> {
  const program = fileURLToPath(new URL("./verify-process.ts", import.meta.url));
  const child = spawn(process.execPath, [program, directory], { stdio: ["ignore", "pipe", "inherit"] });
  return JSON.parse(await text(child.stdout));
}
