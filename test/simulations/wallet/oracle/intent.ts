/** The model, which defines what a caller requested and which transactions fulfill each request. */
import { type Amount, decryptMemo, type TxOut, type TxPrefix } from "@mobilecoin-ts/transaction";
import { isOwn } from "../world/parties.ts";
import { describeLeg, type LandedTx, type Leg, openOutput } from "./read-ledger.ts";

const SENDER_MEMO_FAMILY = 1;
const DEFRAGMENTATION_MEMO_TYPE = [0, 3];

export type Terms =
  /** A payment, a batch, a burn or the funding of a gift. */
  | { readonly kind: "transfer"; readonly legs: readonly Leg[] }
  /** Moves one output into the account: a gift claim, or the cancellation of a gift or an offer. */
  | { readonly kind: "collect"; readonly keyImage: string }
  /** Cancels the payment whose idempotency key is `of`. A run cancels at most one key. */
  | { readonly kind: "cancellation"; readonly of: string }
  /** Approves one merge for at most this fee. The wallet chooses its inputs. */
  | { readonly kind: "merge"; readonly fee: bigint }
  /** Accepts an offer. The fee is deducted from `gets`. */
  | { readonly kind: "swap"; readonly keyImage: string; readonly gets: Amount; readonly pays: Amount }
  /** Creates an offer that lets anyone buy all or part of `gives`. The price of the full amount is `wants`. */
  | { readonly kind: "offer"; readonly keyImage: string; readonly gives: Amount; readonly wants: Amount };

export interface Intent {
  /**
   * The idempotency key, or a unique label if the operation has none. If two intents share a key, their terms differ.
   */
  readonly key: string;
  readonly terms: Terms;
}

export interface TransferIntent extends Intent {
  readonly terms: Extract<Terms, { kind: "transfer" }>;
}

export function describeIntent({ key, terms }: Intent): string {
  return `"${key}" (${terms.kind === "transfer" ? terms.legs.map(describeLeg).join(", ") : terms.kind})`;
}

/**
 * Returns whether a transaction pays exactly these recipients and amounts. Any additional outputs must belong to the
 * sender's account.
 */
export function paysExactly({ outputs }: TxPrefix, legs: readonly Leg[]): boolean {
  const rest = outputs.map(openOutput);
  for (const { holder, value, tokenId } of legs) {
    const at = rest.findIndex(
      (one) => one?.holder === holder && one.value === value && one.tokenId === tokenId,
    );
    if (at < 0) return false;
    rest.splice(at, 1);
  }
  return rest.every((one) => isOwn(one?.holder));
}

/** Returns whether a transaction pays only the account, and has a payee output of 0. */
export function isCancellation(prefix: TxPrefix): boolean {
  const isEmptyPayee = (txOut: TxOut) => {
    const opened = openOutput(txOut);
    if (opened?.value !== 0n) return false;
    const memo = decryptMemo(txOut.eMemo, opened.sharedSecret);
    // A view-only wallet blanks its sender memos. The memo of a lock is never blank.
    return memo[0] === SENDER_MEMO_FAMILY || memo.every((byte) => byte === 0);
  };
  return paysExactly(prefix, []) && prefix.outputs.some(isEmptyPayee);
}

/** Returns whether a transaction merges several of the account's outputs, and pays nobody else. */
export function isMerge({ tx: { prefix }, spent }: LandedTx): boolean {
  const hasMergeMemo = (txOut: TxOut) => {
    const opened = openOutput(txOut);
    const memo = opened && decryptMemo(txOut.eMemo, opened.sharedSecret);
    return DEFRAGMENTATION_MEMO_TYPE.every((byte, i) => memo?.[i] === byte);
  };
  return spent.length > 1 && paysExactly(prefix, []) && prefix.outputs.every(hasMergeMemo);
}

export function fulfills(landed: LandedTx, terms: Terms): boolean {
  const { prefix } = landed.tx;
  switch (terms.kind) {
    case "transfer":
      return landed.spent.length > 0 && paysExactly(prefix, terms.legs);
    case "collect":
      return landed.keyImages.includes(terms.keyImage) && paysExactly(prefix, []);
    case "cancellation":
      return landed.spent.length > 0 && isCancellation(prefix);
    case "merge":
      return isMerge(landed);
    case "swap":
      return (
        landed.keyImages.includes(terms.keyImage) &&
        gainOf(landed, terms.gets.tokenId) === terms.gets.value - prefix.fee &&
        gainOf(landed, terms.pays.tokenId) === -terms.pays.value
      );
    case "offer": {
      const sold = -gainOf(landed, terms.gives.tokenId);
      const isFair = gainOf(landed, terms.wants.tokenId) * terms.gives.value >= sold * terms.wants.value;
      return landed.keyImages.includes(terms.keyImage) && sold <= terms.gives.value && isFair;
    }
  }
}

/** Returns the total of one token among `amounts`. */
export function sumOf(amounts: readonly Amount[], tokenId: bigint): bigint {
  return amounts.reduce((sum, amount) => (amount.tokenId === tokenId ? sum + amount.value : sum), 0n);
}

/** Returns the amount by which a transaction changed the account's balance of a token. */
export function gainOf({ tx, spent }: LandedTx, tokenId: bigint): bigint {
  const received = tx.prefix.outputs.flatMap((txOut) => openOutput(txOut) ?? []);
  const own = received.filter(({ holder }) => isOwn(holder));
  return sumOf(own, tokenId) - sumOf(spent, tokenId);
}
