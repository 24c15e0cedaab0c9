/**
 * A devnet can be reverted to an earlier block, after which a store that has synced later blocks is wrong. The store
 * therefore records the newest block that it has synced. Only two findings prove a revert: the network has a different
 * block at that index, or none of its nodes has that many blocks. A server that merely lacks the block may be lagging.
 */
import { equalBytes, readU64le, u64le } from "@mobilecoin-ts/crypto";
import { abortable } from "@mobilecoin-ts/runtime";
import { type AccountSource, findFetchedCount } from "../../account/account-source.ts";
import { SdkError } from "../../error.ts";
import type { PaymentAccess } from "../../network/ledger-access.ts";
import type { WalletRecords } from "../../store/wallet-records.ts";

/** The record kind for the newest synced block: its index (8 bytes), and the public key of its first output. */
const NEWEST_BLOCK = "newest-block";
const INDEX_LENGTH = 8;

interface RevertCheckOptions {
  readonly records: WalletRecords;
  readonly source: AccountSource;
  readonly readBlockCount: NonNullable<PaymentAccess["revertibleBlockCount"]>;
  /** Whether to replace the stored block instead of checking it. */
  readonly rebinds: boolean;
}

/** Detects that a devnet no longer has the blocks that a store has synced. */
export class RevertCheck {
  readonly #options: RevertCheckOptions;
  #ignoresStored: boolean;
  /** Whether the last check found the stored block. An unverified block is kept, so that a later check can compare it. */
  #isVerified = false;

  constructor(options: RevertCheckOptions) {
    this.#options = options;
    this.#ignoresStored = options.rebinds;
  }

  get isVerified(): boolean {
    return this.#isVerified;
  }

  /** Compares the stored block with the network. @throws SdkError `StoredState` if the network was reverted. */
  async check(signal: AbortSignal | undefined): Promise<void> {
    const { records, readBlockCount } = this.#options;
    const stored = this.#ignoresStored ? undefined : await records.get(NEWEST_BLOCK, "");
    this.#isVerified = stored === undefined;
    if (stored === undefined) return;
    const index = readIndex(stored);
    const current = await this.#describeBlock(index, signal);
    if (current !== undefined) {
      if (!equalBytes(current, stored)) throw reverted(`the network now has a different block ${index}`);
      this.#isVerified = true;
      return;
    }
    const blockCount = await abortable(readBlockCount({ signal }), signal);
    if (blockCount !== undefined && blockCount <= index)
      throw reverted(`the store has synced block ${index}, but the latest block is ${blockCount - 1n}`);
  }

  /** Records the newest synced block. Call it after a `check` and a sync have succeeded. */
  async record(signal: AbortSignal | undefined): Promise<void> {
    const { records, source } = this.#options;
    const index = findFetchedCount(source) - 1n;
    const isOutdated = (stored: Uint8Array | undefined) =>
      this.#ignoresStored || stored === undefined || readIndex(stored) < index;
    if (!this.#isVerified || index < 0n) return;
    if (!this.#ignoresStored && !isOutdated(await records.get(NEWEST_BLOCK, ""))) return;
    const newest = await this.#describeBlock(index, signal);
    if (newest === undefined) return;
    try {
      await records.update(NEWEST_BLOCK, "", (stored) => (isOutdated(stored) ? newest : stored));
      this.#ignoresStored = false;
    } catch {
      // The earlier record is still true, and the next sync retries.
    }
  }

  /** Returns a block in the format of the record, or undefined if it cannot be read. */
  async #describeBlock(index: bigint, signal: AbortSignal | undefined): Promise<Uint8Array | undefined> {
    // A failed read proves nothing, and the sync reports an unavailable server.
    const read = this.#options.source.readBlock?.(index).catch(() => undefined);
    const block = read && (await abortable(read, signal));
    return block && Uint8Array.of(...u64le(index), ...(block.outputs[0]?.publicKey ?? []));
  }
}

function readIndex(record: Uint8Array): bigint {
  return readU64le(record.subarray(0, INDEX_LENGTH));
}

function reverted(detail: string): SdkError {
  return new SdkError(
    "StoredState",
    `the network was reverted after this wallet synced: ${detail}; delete the wallet's store, or open the wallet with a new one`,
    { data: { reason: "reverted" } },
  );
}
