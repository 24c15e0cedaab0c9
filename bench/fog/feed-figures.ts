/**
 * Reads a ledger with one key image per output, and times stored as `fog run` stores them. Each result is the median of
 * five passes: over the outputs (`outputs`), the key images with a watcher's times (`key-images`) or the ledger's
 * (`key-images-signed`), or whole blocks (`blocks`).
 */
import { join } from "node:path";
import { type BlockProvider, openLedgerBlocks } from "@mobilecoin-ts/fog-blocks";
import { readKeyImageRange } from "@mobilecoin-ts/fog-blocks/internal";
import { blockSignatureCodec } from "@mobilecoin-ts/ledger";
import { WatcherDb } from "@mobilecoin-ts/ledger-sync";
import { OutputReader } from "../../packages/fog/ledger/src/server/output-reader.ts";
import { SpendBatcher } from "../../packages/fog/ledger/src/server/spend-batcher.ts";
import { generateOnce } from "../../test/testkit/ledger/generate-once.ts";
import { growLedger } from "../../test/testkit/ledger/synthetic-ledger.ts";
import { median } from "../../test/testkit/runs/median.ts";
import type { Figure } from "./figure.ts";

const OUTPUTS_PER_READ = 512;
const BLOCKS_PER_KEY_IMAGE_READ = 1000;
const RUNS = 5;

/** Stores one time per block, in the form that `fog run` uses. */
async function writeTimes(directory: string, blockCount: number): Promise<void> {
  await using watcher = new WatcherDb(directory, []);
  watcher.inTransaction(() => {
    for (let index = 1n; index < blockCount; index++) {
      const signedAt = 1_600_000_000n + index;
      const signature = blockSignatureCodec.encode({
        signature: new Uint8Array(64),
        signer: new Uint8Array(32),
        signedAt,
      });
      watcher.recordTime({
        index,
        found: { signature, signedAt },
        earlier: undefined,
        isAheadOfClock: false,
      });
    }
  });
}

async function readOutputs(provider: BlockProvider): Promise<void> {
  const reader = new OutputReader(provider);
  const height = await provider.blockCount();
  for (let start = 0n; start < height;) {
    const batches = await reader.read(start, height, OUTPUTS_PER_READ);
    start = batches.at(-1)!.blockCount;
  }
}

async function readKeyImages(provider: BlockProvider): Promise<void> {
  const height = await provider.blockCount();
  for (let start = 0n; start < height;) {
    const range = await readKeyImageRange(provider, start, BLOCKS_PER_KEY_IMAGE_READ);
    const batcher = new SpendBatcher(range, start);
    for (const time of range.times) batcher.addBlock(typeof time === "number" ? time : time.timestamp);
    start = batcher.nextBlock;
  }
}

async function readBlocks(provider: BlockProvider, length: number): Promise<void> {
  const height = await provider.blockCount();
  for (let start = 0; start < height; start += length)
    await provider.blocks(Array.from({ length }, (_, i) => BigInt(start + i)));
}

/** Measures the CPU time in which Fog ledger's host reads `count` outputs, from blocks with a mean size of `outputsPerBlock`. */
export async function feedFigures(outputsPerBlock: number, count: number): Promise<Figure[]> {
  const blockCount = count / outputsPerBlock;
  const directory = join(process.cwd(), `.state/bench/fog/feed-${outputsPerBlock}-${count}`);
  const ledgerFolder = await generateOnce(directory, async (partial) => {
    // Half of the blocks round the size down, and the others round it up.
    let total = 0;
    for (const size of [Math.floor(outputsPerBlock), Math.ceil(outputsPerBlock)]) {
      total += (size * blockCount) / 2;
      await growLedger(partial, total, undefined, {
        outputsPerBlock: size,
        scannableOutputs: 0,
        secondsPerBlock: 1n,
      });
    }
  });
  const watcherFolder = await generateOnce(`${directory}-times`, (partial) =>
    writeTimes(partial, blockCount),
  );
  await using watched = openLedgerBlocks({ ledgerFolder, watcherFolder });
  await using signed = openLedgerBlocks({ ledgerFolder });

  const figures: Figure[] = [];
  for (const [name, read] of Object.entries({
    outputs: () => readOutputs(watched),
    "key-images": () => readKeyImages(watched),
    "key-images-signed": () => readKeyImages(signed),
    blocks: () => readBlocks(watched, Math.ceil(OUTPUTS_PER_READ / outputsPerBlock)),
  })) {
    const times: number[] = [];
    for (let run = 0; run < RUNS; run++) {
      const before = process.cpuUsage();
      await read();
      const { user, system } = process.cpuUsage(before);
      times.push((user + system) / count);
    }
    figures.push({ name: `feed.${outputsPerBlock}.${name}`, value: median(times), unit: "µs/output" });
  }
  return figures;
}
