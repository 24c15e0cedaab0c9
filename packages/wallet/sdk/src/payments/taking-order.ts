import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { MemoBuilder } from "@mobilecoin-ts/transaction";
import type { IdentifiedOrder } from "./outbox.ts";
import type { PaymentInput } from "./payment-input.ts";
import type { PaymentPurpose } from "./payment-record.ts";

/** Spends one output to the account itself. That can be done once, so its key image names the payment. */
export function takingOrder(
  purpose: PaymentPurpose,
  input: PaymentInput,
  memoBuilder: () => MemoBuilder,
): IdentifiedOrder {
  const { tokenId, value } = input.amount;
  return {
    id: `${purpose} ${bytesToHex(input.keyImage)}`,
    terms: { purpose, tokenId, amount: value, recipients: [], detail: "" },
    order: (keys) => ({
      ...{ tokenId, outlay: 0n, inputs: [input], recipients: [], memoBuilder, keys },
      addOutputs: () => [],
    }),
  };
}
