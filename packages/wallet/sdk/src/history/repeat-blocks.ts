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
  /** All requests share one read of the history until the account's outputs change. */
  #index: { readonly revision: number; readonly blocks: Promise<PaymentIndex> } | undefined;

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
    const index = await this.#loadIndex();
    const names = [paymentRequestId, ...(isInvoice ? terms.recipients.map(hashAddress) : [])];
    return names.flatMap((name) => index.get(name) ?? []);
  }

  #loadIndex(): Promise<PaymentIndex> {
    const { revision } = this.#source.outputs;
    if (this.#index?.revision === revision) return this.#index.blocks;
    const blocks = indexPayments(this.#readOutputs()).catch((error: unknown) => {
      this.#index = undefined;
      throw error;
    });
    this.#index = { revision, blocks };
    return blocks;
  }
}

/** The blocks of the payments by their request id or, if they name no request, by their payee's address hash. */
type PaymentIndex = ReadonlyMap<bigint | string, readonly BlockIndex[]>;

async function indexPayments(outputs: AsyncIterable<UnverifiedTxOut>): Promise<PaymentIndex> {
  const index = new Map<bigint | string, BlockIndex[]>();
  for await (const output of outputs) {
    const stated = readStatedPayment(output);
    if (stated === undefined) continue;
    const name = stated.requestId || stated.name;
    const blocks = index.get(name) ?? [];
    blocks.push(output.blockIndex);
    index.set(name, blocks);
  }
  return index;
}

export function toMilliseconds(time: bigint | undefined): number | undefined {
  return time === undefined ? undefined : Number(time) * 1000;
}
