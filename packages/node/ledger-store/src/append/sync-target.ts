/**
 * A sync that is far behind records the block count that it is heading for, so that readers in other processes know that the
 * ledger is incomplete before any block is deferred. The file is only a hint, so a missing or damaged one means no target.
 */
import { readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** The number of missing blocks up to which a sync is routine, and records nothing. */
const MAX_ROUTINE_BLOCKS = 100n;

interface Ledger {
  blockCount(): bigint;
}

export class SyncTarget {
  readonly #path: string;
  readonly #ledger: Ledger;

  constructor(ledgerDirectory: string, ledger: Ledger) {
    this.#path = join(ledgerDirectory, "sync-target");
    this.#ledger = ledger;
  }

  /** Returns the recorded block count, or 0 if there is none. The ledger may have passed it. */
  read(): bigint {
    try {
      return BigInt(readFileSync(this.#path, "latin1"));
    } catch {
      // The file exists only during a long sync.
      return 0n;
    }
  }

  /** Records the network's block count if the ledger is far behind it, and otherwise removes the record. Never throws. */
  update(networkBlocks: bigint): void {
    try {
      if (networkBlocks - this.#ledger.blockCount() <= MAX_ROUTINE_BLOCKS) {
        rmSync(this.#path, { force: true });
        return;
      }
      writeFileSync(`${this.#path}.new`, `${networkBlocks}\n`);
      renameSync(`${this.#path}.new`, this.#path);
    } catch {
      // A hint must not stop a sync. If the disk is full or read-only, the next append reports that.
    }
  }
}
