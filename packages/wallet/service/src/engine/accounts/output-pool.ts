import { TaskQueue } from "@mobilecoin-ts/runtime";
import { SdkError } from "@mobilecoin-ts/sdk";
import { MAX_OUTPUTS } from "@mobilecoin-ts/transaction";
import type { ServiceAccount } from "../engine.ts";
import { generatedKey } from "../payments/payment-ids.ts";
import type { OwnTxo } from "../views/own-txo.ts";
import type { OpenedAccount } from "./account-wallet.ts";

/** The size of an account's pool of spendable outputs in one token. */
interface PoolSize {
  /** The number of outputs, which is the number of payments that can share a block. */
  readonly outputs: number;
  /** The value, in smallest units, below which an output does not count. Choose a typical payment plus its fee. */
  readonly minValue: bigint;
}

/** The pool sizes by token id. */
export type PoolSizes = ReadonlyMap<bigint, PoolSize>;

type PooledAccount = OpenedAccount & Pick<ServiceAccount, "kind" | "isWatched" | "requiresSpendSubaddress">;

/** A pool is refilled once it has fewer than this share of its outputs, so that a payment rarely causes a split. */
const REFILL_SHARE = 0.75;

/**
 * Splits an account's outputs in advance. A payment reserves a whole output until its change returns, so an account with
 * one output could otherwise make only one payment per block.
 */
export class OutputPool {
  readonly #sizes: PoolSizes;
  readonly #fees: () => ReadonlyMap<bigint, bigint>;
  readonly #accounts = new WeakMap<
    PooledAccount,
    { readonly refills: TaskQueue; splits: readonly string[] }
  >();

  constructor(sizes: PoolSizes, fees: () => ReadonlyMap<bigint, bigint>) {
    this.#sizes = sizes;
    this.#fees = fees;
  }

  /**
   * Submits the splits that an account needs, without waiting for their block. Throws the same errors as `OpenWallet.pay`.
   *
   * @param syncsFirst Whether to look for new funds if the pool is short. Set it before a payment, which would otherwise
   * find and reserve them first.
   */
  async refill(account: PooledAccount, signal: AbortSignal, syncsFirst = false): Promise<void> {
    // Splitting would move funds out of the customers' subaddresses of an account that requires a spend subaddress.
    if (
      this.#sizes.size === 0 ||
      account.kind !== "full" ||
      !account.isInStep ||
      account.requiresSpendSubaddress
    )
      return;
    const state = this.#accounts.get(account) ?? { refills: new TaskQueue(), splits: [] };
    this.#accounts.set(account, state);
    await state.refills.run(async () => {
      const { wallet, txos } = account.opened;
      if (
        wallet.openPayments.some(({ id, status }) => status.state === "underWay" && state.splits.includes(id))
      )
        return;
      state.splits = [];
      for (const [tokenId, size] of this.#sizes) {
        const fee = this.#fees().get(tokenId);
        const listUsable = () => txos.listSpendable(tokenId, size.minValue, size.outputs);
        if (fee === undefined || listUsable().length >= REFILL_SHARE * size.outputs) continue;
        if (syncsFirst) await wallet.catchUp({ signal });
        const usable = listUsable();
        const missing = size.outputs - usable.length;
        // A monitor can spend only what stays on its own subaddresses.
        const mayMove = ({ subaddressIndex: index = 0n }: OwnTxo) =>
          index === 0n || !account.isWatched(index);
        const free = usable.filter((txo) => !txos.isHeld(txo) && mayMove(txo));
        for (const { txo, pieces } of planSplits(free, missing, size.minValue, fee)) {
          const payee = {
            to: account.mainAddress,
            amount: (txo.amount.value - fee) / BigInt(pieces),
            tokenId,
          };
          const idempotencyKey = generatedKey();
          state.splits = [...state.splits, idempotencyKey];
          // The change is the last piece. It goes to the main address too, because monitors do not see the change subaddress.
          const options = { idempotencyKey, inputs: [txo.txOut.publicKey], changeTo: 0n, signal };
          // If a payment has spent the output meanwhile, the next refill splits another one.
          await wallet.pay(Array(pieces - 1).fill(payee), options).catch((error: unknown) => {
            if (!(error instanceof SdkError && error.is("SpentByAnotherPayment"))) throw error;
          });
        }
      }
    });
  }
}

/**
 * Chooses outputs to split into `missing` more outputs of at least `minValue`, with few transactions. It prefers small
 * outputs, so that the large ones remain available for large payments.
 */
function planSplits(free: readonly OwnTxo[], missing: number, minValue: bigint, fee: bigint) {
  const splits: { readonly txo: OwnTxo; readonly pieces: number }[] = [];
  const ascending = free.toSorted((a, b) => Number(a.amount.value - b.amount.value));
  const countPieces = ({ amount }: OwnTxo) => Number((amount.value - fee) / minValue);
  while (missing > 0) {
    const wanted = Math.min(missing + 1, MAX_OUTPUTS);
    // If no output is large enough, the index is -1, which selects the largest one.
    const [txo] = ascending.splice(
      ascending.findIndex((one) => countPieces(one) >= wanted),
      1,
    );
    const pieces = txo === undefined ? 0 : Math.min(wanted, countPieces(txo));
    if (txo === undefined || pieces < 2) break;
    splits.push({ txo, pieces });
    missing -= pieces - 1;
  }
  return splits;
}
