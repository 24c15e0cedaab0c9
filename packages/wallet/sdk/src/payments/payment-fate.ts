import { type BlockIndex, keyImagesOf, type TxPrefix } from "@mobilecoin-ts/transaction";
import type { OwnedOutputs } from "../sync/owned-outputs.ts";
import type { WalletTxOut } from "../sync/wallet-tx-out.ts";
import type { PreparedPayment } from "./prepared-payment.ts";
import type { UnsignedPayment } from "./unsigned-payment.ts";

/** What the ledger tells of a payment. All but `open` is final. */
export type PaymentFate =
  | {
      readonly kind: "inLedger";
      readonly blockIndex: BlockIndex;
      /** Whether by this very transaction: another one of the same payment has the same outputs. */
      readonly isThisOne: boolean;
    }
  /** An output it spends is spent by another transaction, so it can never get into the ledger. */
  | { readonly kind: "spentByAnother"; readonly blockIndex: BlockIndex }
  | { readonly kind: "expired" }
  | { readonly kind: "open" };

/**
 * What became of a payment, as of the blocks that the account's state knows. Every payment brings the account an output, its
 * change if nothing else, and is in the ledger when that is: that its inputs are spent could be another payment's doing.
 */
export function fateOf({ tx, tombstoneBlock }: PreparedPayment, state: OwnedOutputs): PaymentFate {
  const inputs = keyImagesOf(tx.signature).flatMap((keyImage) => state.find(keyImage) ?? []);
  return fateAmong(inputs, { outputs: tx.prefix.outputs, tombstoneBlock }, state);
}

/** The same of one that nobody has signed yet. */
export function fateOfUnsigned(payment: UnsignedPayment, state: OwnedOutputs): PaymentFate {
  const inputs = payment.inputs.flatMap((publicKey) => state.findByPublicKey(publicKey) ?? []);
  const { outputs } = payment.unsigned.txPrefix;
  return fateAmong(inputs, { outputs, tombstoneBlock: payment.tombstoneBlock }, state);
}

function fateAmong(
  inputs: readonly WalletTxOut[],
  { outputs, tombstoneBlock }: Pick<TxPrefix, "outputs" | "tombstoneBlock">,
  state: OwnedOutputs,
): PaymentFate {
  const spentIn = inputs.find((input) => input.spentIn !== undefined)?.spentIn;
  for (const { publicKey } of outputs) {
    const made = state.received(publicKey);
    if (made === undefined) continue;
    const isThisOne = inputs.length === 0 || spentIn === made.blockIndex;
    return { kind: "inLedger", blockIndex: made.blockIndex, isThisOne };
  }
  if (spentIn !== undefined) return { kind: "spentByAnother", blockIndex: spentIn };
  return { kind: state.blockCount >= tombstoneBlock ? "expired" : "open" };
}
