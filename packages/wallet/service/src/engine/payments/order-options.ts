import type { MemoOptions, Payee, PayOptions } from "@mobilecoin-ts/sdk";
import type { OrderMemo, ServiceOrder } from "../../model/engine.ts";
import { WalletServiceError } from "../../model/error.ts";

/** A payment order, expressed as the arguments of an SDK payment. */
export interface WalletOrder {
  readonly payees: readonly Payee[];
  readonly options: PayOptions;
}

/**
 * Converts a payment order to the arguments of an SDK payment.
 *
 * @param publicKeyOf Looks up an output's public key by the output's id.
 * @throws WalletServiceError `InvalidArgument`, and any error from `publicKeyOf`.
 */
export function walletOrderOf(
  order: ServiceOrder,
  idempotencyKey: string,
  publicKeyOf: (txoId: string) => Uint8Array,
): WalletOrder {
  const { payees, fee, inputs, memo = { kind: "history" } } = order;
  const tokenId = payees[0]?.amount.tokenId;
  if (fee !== undefined && fee.tokenId !== tokenId) {
    throw new WalletServiceError("InvalidArgument", "the fee must be in the same token as the payment");
  }
  const paymentRequestId = memo.kind === "history" ? memo.paymentRequestId : undefined;
  return {
    payees: payees.map(({ to, amount }) => ({
      ...{ to, amount: amount.value, tokenId: amount.tokenId },
      ...(paymentRequestId === undefined ? {} : { paymentRequestId }),
    })),
    options: {
      idempotencyKey,
      // An earlier client's `settle` would cancel the withdrawal if its key were rejected.
      acceptsAnyKey: true,
      memos: memosOf(memo),
      ...(fee === undefined ? {} : { fee: fee.value }),
      ...(inputs === undefined ? {} : { inputs: inputs.map(publicKeyOf) }),
      ...chooseSubaddresses(order),
      ...(order.tombstoneBlock === undefined ? {} : { tombstoneBlock: order.tombstoneBlock }),
      ...(order.maxSpendableValue === undefined ? {} : { maxInputValue: order.maxSpendableValue }),
    },
  };
}

/** Returns the subaddress options. As in the reference, change returns to the spent subaddress by default. */
function chooseSubaddresses({ spendSubaddress: from, changeSubaddress: changeTo }: ServiceOrder): PayOptions {
  if (from !== undefined) return { from, changeTo: changeTo ?? from };
  return changeTo === undefined ? {} : { changeTo };
}

function memosOf(memo: OrderMemo): "none" | MemoOptions {
  if (memo.kind === "none") return "none";
  if (memo.kind === "burn") return { redemption: memo.redemptionMemo };
  const { senderSubaddress: sender, paymentIntentId } = memo;
  return {
    ...(sender === undefined ? {} : { sender }),
    ...(paymentIntentId === undefined ? {} : { paymentIntentId }),
  };
}
