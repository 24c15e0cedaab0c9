import type { LedgerAccess } from "@mobilecoin-ts/sdk";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/testing";

/** Presents an in-memory ledger as verified blocks, so that late addresses need a background scan, which a test can pause. */
export class VerifiedView implements LedgerAccess {
  readonly isDevnet = true;
  readonly verifiesBlocks = true;
  readonly networkState: MemoryLedger["networkState"];
  readonly provenTxOuts: MemoryLedger["provenTxOuts"];
  readonly propose: MemoryLedger["propose"];
  readonly findQuorumBlockCount: MemoryLedger["findQuorumBlockCount"];
  /** Whether a read has reached the paused block. */
  isWaiting = false;
  readonly #ledger: MemoryLedger;
  #pausedAt: bigint | undefined;
  #moved = Promise.withResolvers<void>();

  constructor(ledger: MemoryLedger) {
    this.#ledger = ledger;
    this.networkState = () => ledger.networkState();
    this.provenTxOuts = (indices) => ledger.provenTxOuts(indices);
    this.propose = (tx) => ledger.propose(tx);
    this.findQuorumBlockCount = ledger.findQuorumBlockCount;
  }

  /** Makes reads of one block wait, and resumes the reads of any other. Without an index, resumes all reads. */
  pauseAt(index?: bigint): void {
    this.#pausedAt = index;
    this.isWaiting = false;
    this.#moved.resolve();
    this.#moved = Promise.withResolvers();
  }

  async readOriginKey(): Promise<Uint8Array | undefined> {
    return this.#ledger.readContents(0n).outputs[0]?.publicKey;
  }

  async *blocks(from: bigint, to: bigint): ReturnType<MemoryLedger["blocks"]> {
    for await (const block of this.#ledger.blocks(from, to)) {
      while (block.index === this.#pausedAt) {
        this.isWaiting = true;
        await this.#moved.promise;
      }
      yield block;
    }
  }
}

/** Appends so many key images that a wallet drops the earlier ones, and then a small block. */
export function appendOtherSpends(ledger: MemoryLedger): void {
  const keyImages = Array.from({ length: 2100 }, () => crypto.getRandomValues(new Uint8Array(32)));
  ledger.append([], keyImages.slice(1));
  ledger.append([], keyImages.slice(0, 1));
}
