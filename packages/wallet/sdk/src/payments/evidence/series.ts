/**
 * A series is a sequence of lock keys that several payments share. Each payment takes the first free key, and the ledger
 * accepts each key once. A payment therefore lands only if its wallet had found all earlier payments of the series when
 * it built the transaction. See "Series" in docs/internals/adr/0009.
 */
import type { AccountKeys } from "../../signing/account-keys.ts";
import { seriesUnscanned } from "../model/errors.ts";
import { deriveSeriesLock, type LockKeyPair } from "../model/lock.ts";
import { openOutput } from "../model/outputs.ts";
import type { LedgerView } from "./ledger-reader.ts";

/** Finds the first free lock of each series. */
export class SeriesLocks {
  readonly #account: AccountKeys;
  readonly #ledger: LedgerView;
  readonly #positions: Map<string, number>;

  /** @param positions The position of the lock that was last found to be free, by series name. */
  constructor(account: AccountKeys, ledger: LedgerView, positions = new Map<string, number>()) {
    this.#positions = positions;
    this.#account = account;
    this.#ledger = ledger;
  }

  /**
   * Returns the lock for the next payment. It queries the network for locks that syncing did not find only on the first
   * call for a series, and after a collision.
   *
   * @throws SdkError `IdempotencyKeyContested` if the series has a payment that the wallet has not found.
   */
  async findFree(name: string, hasCollided: boolean): Promise<LockKeyPair> {
    const ledger = this.#ledger;
    const start = this.#positions.get(name);
    const probes = start === undefined || hasCollided;
    for (let position = start ?? 0; ; position++) {
      const lock = deriveSeriesLock(this.#account, name, position);
      const blockIndex = await (probes ? ledger.locate(lock.publicKey) : ledger.findOwn(lock.publicKey));
      if (blockIndex === undefined) {
        this.#positions.set(name, position);
        return lock;
      }
      if ((await ledger.findOwn(lock.publicKey)) !== undefined) continue;
      const txOut = await (await ledger.contentsOf(blockIndex))(lock.publicKey);
      if (txOut === undefined) throw ledger.inconsistent(blockIndex);
      // If the view key does not open the output, a third party has taken this key.
      if (openOutput(txOut, this.#account.viewPrivateKey) !== undefined) throw seriesUnscanned(blockIndex);
    }
  }
}
