import { setImmediate } from "node:timers/promises";
import { blake2b256 } from "@mobilecoin-ts/crypto";
import type { Scalar } from "@mobilecoin-ts/curve";
import type { ProgressMeter } from "@mobilecoin-ts/runtime/internal";
import type { EvidenceSource } from "../evidence/evidence-source.ts";
import { lesser } from "../lesser.ts";
import type { ExplorerIndex, IndexedBlock } from "./explorer-index.ts";
import type { LedgerReader } from "./ledger-reader.ts";
import { readBlocks, type WholeBlock } from "./read-block.ts";
import { scanOutputs } from "./scan-outputs.ts";
import { ScanThreads } from "./scan-threads.ts";

/** The range of blocks read from one source in one batch. */
interface SignedStep {
  readonly source: EvidenceSource;
  readonly from: bigint;
  readonly end: bigint;
  readonly signed: { readonly signer: Uint8Array; readonly lastBlock: bigint }[];
}

/**
 * The maximum number of outputs per indexing batch. The batch limits are chosen so that one batch delays requests by
 * about 30 ms, or longer if a single block exceeds them.
 */
const OUTPUTS_PER_STEP = 128;
const BLOCKS_PER_STEP = 256;
const SIGNATURES_PER_STEP = 512;
/** The number of batches per transaction. Larger transactions rewrite fewer pages per block, but delay requests longer. */
const STEPS_PER_RANGE = 32;
/** The backlog of blocks that takes longer to scan than threads take to start. */
const MIN_BLOCKS_FOR_THREADS = 2_000n;

/** Returns a 32-byte fingerprint of the chain and the fee view key. It does not reveal the key. */
export function subjectOf(ledger: LedgerReader, feeViewKey: Scalar | undefined): Uint8Array {
  return blake2b256("explorer index", ledger.block(0n).id, feeViewKey?.toBytes() ?? new Uint8Array(0));
}

/**
 * Returns whether the index was built from the same chain as the ledger. The ledger may have fewer blocks than the
 * index.
 */
export function isOfChain(index: ExplorerIndex, ledger: LedgerReader): boolean {
  const last = lesser(index.blockCount(), ledger.blockCount()) - 1n;
  if (last < 0n) return true;
  const locations = index.places(ledger.block(last).id, 16);
  return locations.some((location) => location.kind === "blockId" && location.index === last);
}

/** Indexes the ledger's new blocks. It scans them in small batches, and commits them in ranges. Stops early if the signal aborts. */
export async function extendIndex(
  index: ExplorerIndex,
  ledger: () => LedgerReader,
  feeViewKey: Scalar | undefined,
  signal: AbortSignal,
  meter?: ProgressMeter,
): Promise<void> {
  const isLong = ledger().blockCount() - index.blockCount() >= MIN_BLOCKS_FOR_THREADS;
  await using threads = isLong ? new ScanThreads(feeViewKey) : undefined;
  while (!signal.aborted) {
    const from = index.blockCount();
    meter?.update(from, ledger().blockCount());
    const steps = [];
    for (let next = from; steps.length < STEPS_PER_RANGE && next < ledger().blockCount();) {
      const blocks = nextBlocks(ledger(), next);
      const outputs = blocks.flatMap(({ contents }) => contents.outputs);
      steps.push({ blocks, outputs, scanning: threads?.scan(outputs) });
      next += BigInt(blocks.length);
      await setImmediate();
    }
    const before = from === 0n ? undefined : index.block(from - 1n);
    const range: IndexedBlock[] = [];
    for (const { blocks, outputs, scanning } of steps) {
      const amounts = (await scanning) ?? scanOutputs(outputs, feeViewKey);
      range.push(...readBlocks(blocks, range.at(-1)?.row ?? before, amounts));
      await setImmediate();
      if (signal.aborted) break;
    }
    if (range.length === 0) return;
    index.append(from, range);
    await setImmediate();
  }
}

function nextBlocks(ledger: LedgerReader, from: bigint): WholeBlock[] {
  const end = ledger.blockCount();
  const blocks: WholeBlock[] = [];
  let outputs = 0;
  for (let i = from; i < end && blocks.length < BLOCKS_PER_STEP && outputs < OUTPUTS_PER_STEP; i++) {
    const whole = { block: ledger.block(i), contents: ledger.blockContents(i) };
    outputs += whole.contents.outputs.length;
    blocks.push(whole);
  }
  return blocks;
}

/**
 * Indexes the signers of each source's new blocks in small batches. All sources are processed in one pass, because a
 * watcher stores the records of all sources for a block together.
 */
export async function extendSigners(
  index: ExplorerIndex,
  sources: readonly EvidenceSource[],
  signal: AbortSignal,
): Promise<void> {
  while (!signal.aborted) {
    const steps = sources.flatMap((source): SignedStep[] => {
      const from = index.signers.nextBlock(source.id);
      const end = (source.lastBlock() ?? -1n) + 1n;
      return from < end ? [{ source, from, end, signed: [] }] : [];
    });
    if (steps.length === 0) return;
    const from = steps.map((step) => step.from).reduce(lesser);
    const next = from + BigInt(Math.ceil(SIGNATURES_PER_STEP / steps.length));
    for (let i = from; i < next; i++) {
      for (const { source, signed, ...step } of steps) {
        const signer = step.from <= i && i < step.end ? source.signature(i)?.signer : undefined;
        if (signer !== undefined) signed.push({ signer, lastBlock: i });
      }
    }
    index.addSigned(
      steps.flatMap(({ source, from, end, signed }) =>
        from < next ? [{ source: source.id, from, next: lesser(end, next), signed }] : [],
      ),
    );
    await setImmediate();
  }
}
