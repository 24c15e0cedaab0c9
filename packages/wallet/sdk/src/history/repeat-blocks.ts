/** Selects the synced blocks that can contain a repeat. It reads only memos, because joining a block with the journal is slow. */
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import type { AccountSource } from "../account/account-source.ts";
import type { AccountBlock } from "../account/archive/account-blocks.ts";
import type { UnverifiedTxOut } from "../account/outputs/wallet-tx-out.ts";
import type { RepeatPeriod } from "../payments/model/repeats.ts";
import type { RepeatOrder } from "../payments/plan/intent.ts";
import { hashAddress, readStatedPayment } from "./earlier-payments.ts";

const FIRST_PAGE_SIZE = 16;
const MAX_PAGE_SIZE = 1024;

/** Returns whether a payment belongs to a period. `paidAt` is in Unix milliseconds. */
export function isInPeriod(
  period: RepeatPeriod,
  blockIndex: BlockIndex,
  paidAt: number | undefined,
): boolean {
  if (period.firstBlock !== undefined && blockIndex >= period.firstBlock) return true;
  return paidAt === undefined ? period.includesUndated === true : paidAt > period.since;
}

export class RepeatBlocks {
  readonly #source: AccountSource;
  readonly #readOutputs: () => AsyncIterable<UnverifiedTxOut>;
  /**
   * The blocks of the payments by their request id or, if they name no request, by their payee's address hash. A payment
   * that is dropped from the history may stay listed, which only costs a read.
   */
  readonly #index = new Map<bigint | string, Set<BlockIndex>>();
  #indexing: Promise<void> | undefined;

  constructor(source: AccountSource, readOutputs: () => AsyncIterable<UnverifiedTxOut>) {
    this.#source = source;
    this.#readOutputs = readOutputs;
  }

  /** Returns the period's blocks in which the account has paid, unless their memos show that `isAmountWanted` rules them out. */
  async listRecent(
    period: RepeatPeriod,
    isAmountWanted: (value: bigint) => boolean,
  ): Promise<AccountBlock[]> {
    const mayMatch = ({ received, spent }: AccountBlock) => {
      const stated = received.map(readStatedPayment);
      if (stated.every((payment) => payment === undefined)) return spent.length > 0;
      return stated.some((payment) => payment?.payeeCount !== 1 || isAmountWanted(payment.total.value));
    };
    const found: AccountBlock[] = [];
    let to: bigint | undefined;
    for (let limit = FIRST_PAGE_SIZE; ; limit = Math.min(4 * limit, MAX_PAGE_SIZE)) {
      const page = await this.#source.outputs.readBlocks({ to, limit });
      const recent = page.filter(({ blockIndex, time }) =>
        isInPeriod(period, blockIndex, toMilliseconds(time)),
      );
      found.push(...recent.filter(mayMatch));
      // Timestamps need not increase, so only a page without a recent block ends the search.
      if (page.length < limit || recent.length === 0) return found;
      to = page.at(-1)?.blockIndex;
    }
  }

  /** Returns the blocks whose memos name an order's request, at any time. */
  async listForRequest({ terms, paymentRequestId, isInvoice }: RepeatOrder): Promise<readonly BlockIndex[]> {
    if (!paymentRequestId) return [];
    this.#indexing ??= this.#startIndex();
    await this.#indexing;
    const names = [paymentRequestId, ...(isInvoice ? terms.recipients.map(hashAddress) : [])];
    return names.flatMap((name) => [...(this.#index.get(name) ?? [])]);
  }

  /** Reads the whole history once, and then follows the new outputs. */
  async #startIndex(): Promise<void> {
    const unwatch = this.#source.outputs.watch(({ state, output }) => {
      if (state !== "unclaimed") this.#addToIndex(output);
    });
    try {
      // The watcher's replay omits the spent outputs of a paged history.
      for await (const output of this.#readOutputs()) this.#addToIndex(output);
    } catch (error) {
      unwatch();
      this.#indexing = undefined;
      throw error;
    }
  }

  #addToIndex(output: UnverifiedTxOut): void {
    const stated = readStatedPayment(output);
    if (stated === undefined) return;
    const name = stated.requestId || stated.name;
    this.#index.set(name, (this.#index.get(name) ?? new Set()).add(output.blockIndex));
  }
}

export function toMilliseconds(time: bigint | undefined): number | undefined {
  return time === undefined ? undefined : Number(time) * 1000;
}
