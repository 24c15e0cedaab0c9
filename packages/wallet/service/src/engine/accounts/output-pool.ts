import { AccountKey, GIFT_CODE_SUBADDRESS } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import { SdkError } from "@mobilecoin-ts/sdk";
import {
  type Conditions,
  isMoveId,
  isPoolShort,
  type PoolSize,
  planSplits,
} from "@mobilecoin-ts/sdk/internal";
import { type Amount, MAX_INPUTS } from "@mobilecoin-ts/transaction";
import { validateSenderMemo } from "@mobilecoin-ts/transaction/memos";
import type { LogRecord } from "../../model/records/log-record.ts";
import type { OwnTxo } from "../../model/records/own-txo.ts";
import { txoIdOf } from "../../model/txo-id.ts";
import { generatedKey } from "../indexing/payment-ids.ts";
import type { ManagedAccount } from "./managed-account.ts";

/** The pool sizes by token id. */
export type PoolSizes = ReadonlyMap<bigint, PoolSize>;

interface PoolOptions {
  readonly sizes: PoolSizes;
  /** The amounts that automatic merging keeps payable, by token id. */
  readonly merging: ReadonlyMap<bigint, { readonly payable: bigint }>;
  readonly readConditions: (tokenId: bigint) => Conditions;
  /** Returns the logs of the payments that created these outputs, by output id. */
  readonly findCreators: (
    ids: readonly string[],
  ) => Promise<ReadonlyMap<string, { readonly log: LogRecord }>>;
}

/**
 * Splits an account's outputs in advance. A payment reserves a whole output until its change returns, so an account with
 * one output could otherwise make only one payment per block. The splits depend only on the outputs, the open payments
 * and the configuration, so a restart does not change them.
 *
 * The pool refills once a quarter of it is used up. A split is a logged payment to the account's main address, costs one
 * fee per 15 new outputs, and counts against no API key. `planSplits` keeps splits and merges from alternating.
 */
export class OutputPool {
  readonly #options: PoolOptions;
  readonly #accounts = new WeakMap<ManagedAccount, { readonly refills: TaskQueue; pauses: number }>();

  constructor(options: PoolOptions) {
    this.#options = options;
  }

  /** Waits for the running refill, and prevents others until the result is disposed. */
  async pause(account: ManagedAccount): Promise<Disposable> {
    const state = this.#getState(account);
    state.pauses++;
    await state.refills.run(async () => {});
    return { [Symbol.dispose]: () => void state.pauses-- };
  }

  isPaused(account: ManagedAccount): boolean {
    return this.#getState(account).pauses > 0;
  }

  /**
   * Submits the splits that an account needs, without waiting for their block. Throws the same errors as `OpenWallet.pay`.
   *
   * @param next The amounts of a payment that is about to be made, which must remain payable. If they are specified and
   * the pool is short, it looks for new funds, which the payment would otherwise find and reserve first.
   */
  async refill(account: ManagedAccount, signal: AbortSignal, next?: readonly Amount[]): Promise<void> {
    const { sizes } = this.#options;
    // Splitting would move funds out of the customers' subaddresses of an account that requires a spend subaddress.
    if (sizes.size === 0 || account.kind !== "full" || !account.isInStep || account.requiresSpendSubaddress)
      return;
    await this.#getState(account).refills.run(async () => {
      const { wallet, txos } = account.opened;
      for (const [tokenId, size] of sizes) {
        if (this.isPaused(account) || isPayingItself(account, tokenId)) continue;
        if (!isPoolShort(txos.listSpendable(tokenId, size.minValue, size.outputs).length, size)) continue;
        if (next !== undefined) await wallet.catchUp({ signal, acceptsLag: true });
        for (const { input, payees, amount } of await this.#plan(account, tokenId, size, next)) {
          const payee = { to: account.mainAddress, amount, tokenId };
          const inputs = [input.txo.txOut.publicKey];
          // The change is the last piece. It goes to the main address too, because monitors do not see the change subaddress.
          const options = { idempotencyKey: generatedKey(), inputs, changeTo: 0n, signal };
          // If a payment has spent the output meanwhile, the next refill splits another one.
          await wallet.pay(Array(payees).fill(payee), options).catch((error: unknown) => {
            if (!(error instanceof SdkError && error.is("SpentByAnotherPayment"))) throw error;
          });
        }
      }
    });
  }

  async #plan(account: ManagedAccount, tokenId: bigint, size: PoolSize, next: readonly Amount[] = []) {
    const { merging, readConditions, findCreators } = this.#options;
    const { wallet, txos } = account.opened;
    const conditions = readConditions(tokenId);
    // The fee is unknown until the network has responded.
    if (conditions.fee === 0n) return [];
    const { unspent = 0n, pending = 0n } = account.balances().get(tokenId) ?? {};
    const usable = txos
      .listSpendable(tokenId, size.minValue, size.outputs)
      .filter(({ subaddressIndex }) => subaddressIndex !== GIFT_CODE_SUBADDRESS)
      .sort((a, b) => Number(b.amount.value - a.amount.value));
    // A merge whose output is not among the largest ones adds nothing to a large payment.
    const ids = usable.slice(0, MAX_INPUTS).map(({ txOut }) => txoIdOf(txOut));
    const creators = await findCreators(ids);
    // A monitor can spend only what stays on its own subaddresses.
    const mayMove = ({ subaddressIndex: index = 0n }: OwnTxo) => index === 0n || !account.isWatched(index);
    const members = usable.map((txo, i) => ({
      txo,
      value: txo.amount.value,
      blockIndex: txo.blockIndex,
      isMerged: i < ids.length && isMerged(account, txo, creators.get(ids[i]!)?.log),
      isFree: !txos.isHeld(txo) && mayMove(txo),
    }));
    const payable = [
      merging.get(tokenId)?.payable ?? 0n,
      next.reduce((sum, amount) => (amount.tokenId === tokenId ? sum + amount.value : sum), 0n),
      ...wallet.openPayments
        .filter((payment) => payment.tokenId === tokenId && payment.status.state === "waiting")
        .map(({ amount }) => amount),
    ];
    return planSplits({ ...size, members, balance: unspent + pending, payable }, conditions);
  }

  #getState(account: ManagedAccount) {
    const state = this.#accounts.get(account) ?? { refills: new TaskQueue(), pauses: 0 };
    this.#accounts.set(account, state);
    return state;
  }
}

/** Returns whether a split or a merge is pending, so that the account's outputs are about to change. */
export function isPayingItself({ opened, mainAddress }: ManagedAccount, tokenId: bigint): boolean {
  return opened.wallet.openPayments.some((payment) => {
    if (payment.tokenId !== tokenId || payment.status.state !== "underWay") return false;
    if (payment.purpose !== "pay") return payment.purpose === "merge";
    return payment.recipients.every((to) => equalBytes(to.spendPublicKey, mainAddress.spendPublicKey));
  });
}

/**
 * Returns whether an output comes from a merge: a payment to the account itself that creates a larger output than any
 * that it spends. If another wallet made the payment, its inputs are unknown, so any self-payment counts.
 */
function isMerged({ keys, mainAddress }: ManagedAccount, txo: OwnTxo, log: LogRecord | undefined): boolean {
  const { amount, memo, memoPayload, subaddressIndex, txOut } = txo;
  // A move of invoice funds prepares no large payment, so it must not stop the splits.
  if (log?.isMerge && isMoveId(log.idempotencyKey)) return false;
  if (memo?.kind === "defragmentation") return true;
  if (log !== undefined) {
    const { inputs, outputs } = log;
    const isLarger = inputs.length > 1 && inputs.every(({ value }) => value < amount.value);
    return isLarger && outputs.every(({ isOwn }) => isOwn);
  }
  if (!(keys instanceof AccountKey) || memoPayload === undefined || subaddressIndex === undefined)
    return false;
  const viewPrivateKey = keys.subaddressViewPrivateKey(subaddressIndex);
  return validateSenderMemo(memoPayload, mainAddress, viewPrivateKey, txOut.publicKey);
}
