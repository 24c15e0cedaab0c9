import { record } from "@mobilecoin-ts/documents";
import type { OpenWallet } from "@mobilecoin-ts/sdk";
import type { BlockCount } from "@mobilecoin-ts/transaction";
import { decimal } from "../../records/shapes.ts";
import { type EngineRecords, StoredValue } from "../../records/stored-value.ts";
import type { LogRecord } from "../views/log-record.ts";

/** Block counts by idempotency key. */
type Expiries = ReadonlyMap<string, BlockCount>;

/**
 * The payments that were pending when an account was opened. If another transaction spent the input of one while the
 * store was closed, the original of a restored store may have sent a replacement, which this store cannot see until it lands.
 */
export class InheritedPayments {
  readonly #wallet: OpenWallet;
  readonly #stored: StoredValue<Expiries>;
  readonly #unchecked: LogRecord[] = [];
  /** The block count at which any replacement of each payment has expired. */
  #expiries: Expiries = new Map();

  constructor(records: EngineRecords, accountId: string, wallet: OpenWallet) {
    this.#wallet = wallet;
    this.#stored = new StoredValue<Expiries>(records, ["inherited-payments", accountId], record(decimal));
  }

  add(log: LogRecord): void {
    this.#unchecked.push(log);
  }

  /** Finds the payments that may have been replaced. Call it once the wallet has caught up with the network. */
  async check(): Promise<void> {
    const { blockCount } = this.#wallet;
    const stored = (await this.#stored.get()) ?? [];
    const expiries = new Map([...stored].filter(([, expiry]) => blockCount < expiry));
    let hasNew = false;
    for (const { idempotencyKey, submittedBlockIndex: start, tombstoneBlockIndex: end } of this.#unchecked) {
      const status = (await this.#wallet.payment(idempotencyKey))?.status;
      const isOvertaken = status?.state === "void" && status.reason === "inputSpent";
      if (!isOvertaken || start === undefined || end === undefined) continue;
      // A replacement is built before the original expires, and lasts equally long.
      const isExpired = blockCount >= end;
      expiries.set(idempotencyKey, (isExpired ? end : blockCount) + end - start);
      hasNew = true;
    }
    if (hasNew) await this.#stored.update(() => expiries);
    this.#expiries = expiries;
    this.#unchecked.length = 0;
  }

  /** The idempotency keys of the payments that may have been replaced. */
  get keys(): Iterable<string> {
    return this.#expiries.keys();
  }

  mayLand(idempotencyKey: string): boolean {
    return this.#wallet.blockCount < (this.#expiries.get(idempotencyKey) ?? 0n);
  }
}
