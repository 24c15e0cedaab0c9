import {
  AccountError,
  addressOfPrintable,
  DEFAULT_SUBADDRESS,
  type PublicAddress,
  shortAddressHash,
} from "@mobilecoin-ts/account";
import {
  byteArray,
  type Document,
  externallyTagged,
  refuseValue,
  type Shape,
  struct,
  text,
  u64,
  type Variant,
  wrapped,
} from "@mobilecoin-ts/documents";
import {
  BurnRedemptionMemoBuilder,
  EmptyMemoBuilder,
  type MemoBuilder,
  RthMemoBuilder,
  type RthMemoOptions,
} from "@mobilecoin-ts/transaction";

/** The memos that a blueprint's outputs should carry. */
export interface MemoPlan {
  /** Writes the memos. Sender memos get no MAC, which `authenticateMemos` adds. */
  readonly builder: MemoBuilder;
  /** The subaddress that sender memos name as the sender. */
  readonly sender: bigint;
}

const REDEMPTION_MEMO_LENGTH = 64;

const address: Shape<PublicAddress> = {
  read(value) {
    try {
      const found = addressOfPrintable(text.read(value));
      if (found !== undefined) return found;
    } catch (error) {
      if (!(error instanceof AccountError)) throw error;
    }
    throw refuseValue("is not a valid b58 address");
  },
  write: () => null,
};

const sender = struct<{ readonly subaddress: bigint; readonly address: PublicAddress }>({
  subaddress: ["subaddress_index", u64],
  address: ["sender_credentials_identify_as", address],
});

const variant = (name: string, read: (payload: Document) => MemoPlan): Variant<MemoPlan> => ({
  name,
  read,
  write: () => undefined,
});

function history(payload: Document, ids: RthMemoOptions = {}): MemoPlan {
  const { subaddress, address } = sender.read(payload);
  const senderCredential = { addressHash: shortAddressHash(address), subaddressSpendPrivateKey: undefined };
  return {
    builder: new RthMemoBuilder({ senderCredential, destinationMemo: true, ...ids }),
    sender: subaddress,
  };
}

const withoutSender = (builder: MemoBuilder): MemoPlan => ({ builder, sender: DEFAULT_SUBADDRESS });

const planWithFields = externallyTagged([
  variant("RTH", history),
  variant("RTHWithPaymentIntentId", (payload) =>
    history(payload, { paymentIntentId: wrapped("payment_intent_id", u64).read(payload) }),
  ),
  variant("RTHWithPaymentRequestId", (payload) =>
    history(payload, { paymentRequestId: wrapped("payment_request_id", u64).read(payload) }),
  ),
  variant("BurnRedemption", (payload) => {
    const data = byteArray(REDEMPTION_MEMO_LENGTH).read(payload);
    return withoutSender(new BurnRedemptionMemoBuilder(data, { destinationMemo: true }));
  }),
]);

/** The read-only schema of full-service's `TransactionMemo`. */
export const memoPlan: Shape<MemoPlan> = {
  read: (value) => (value === "Empty" ? withoutSender(new EmptyMemoBuilder()) : planWithFields.read(value)),
  write: () => null,
};
