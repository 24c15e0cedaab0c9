import type { OpenWallet } from "@mobilecoin-ts/sdk";
import type { BlockCount } from "@mobilecoin-ts/transaction";
import type { LogRecord } from "../views/log-record.ts";

/**
 * The payments that were pending when an account was opened. If another transaction spent the input of one while the
 * store was closed, the original of a restored store may have sent a replacement, which this store cannot see until it lands.
 */
export class InheritedPayments {
  readonly #wallet: OpenWallet;
  readonly #unchecked: LogRecord[] = [];
  /** The block count at which any replacement has expired, by idempotency key. */
  readonly #expiries = new Map<string, BlockCount>();

  constructor(wallet: OpenWallet) {
    this.#wallet = wallet;
  }

  add(log: LogRecord): void {
    this.#unchecked.push(log);
  }

  /** Finds the payments that may have been replaced. Call it once the wallet has caught up with the network. */
  async check(): Promise<void> {
    const { blockCount } = this.#wallet;
    for (const { idempotencyKey, submittedBlockIndex: start, tombstoneBlockIndex: end } of this.#unchecked) {
      const status = (await this.#wallet.payment(idempotencyKey))?.status;
      const isOvertaken = status?.state === "void" && status.reason === "inputSpent";
      if (!isOvertaken || start === undefined || end === undefined) continue;
      // A replacement is built before the original expires, and lasts equally long.
      const isExpired = blockCount >= end;
      this.#expiries.set(idempotencyKey, (isExpired ? end : blockCount) + end - start);
    }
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
