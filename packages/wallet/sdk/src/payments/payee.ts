import { type PublicAddress, readPrintable } from "@mobilecoin-ts/account";
import {
  type BlockIndex,
  BurnRedemptionMemoBuilder,
  EmptyMemoBuilder,
  MAX_OUTPUTS,
  type MemoBuilder,
} from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import type { AccountKeys } from "../signing/account-keys.ts";
import type { WalletTxOut } from "../sync/wallet-tx-out.ts";
import type { IdentifiedOrder } from "./outbox.ts";
import { historyMemos, type PaymentOrder } from "./payment-order.ts";
import type { PaymentTerms } from "./payment-record.ts";

/** Who is paid, and what. */
export interface Payee {
  /** An address, or the code or `mob:` URI of an address or a payment request, as people give it. */
  readonly to: PublicAddress | string;
  /** In smallest units. What a payment request asks for, unless given. */
  readonly amount?: bigint;
  /** Token 0, or that of the payment request, unless given. */
  readonly tokenId?: bigint;
  /** Told to the recipient; that of the payment request unless given. */
  readonly paymentRequestId?: bigint;
}

export interface PayOptions {
  /** Names the payment: whatever happens, it is made once. Another payment takes another key; random unless given. */
  readonly idempotencyKey?: string;
  /** In smallest units; the network's minimum unless given. */
  readonly fee?: bigint;
  /** Where the network asks for more, nothing is paid. */
  readonly maxFee?: bigint;
  /**
   * Whether memos tell the recipient who paid, and the account whom it paid, also when it is restored from its phrase. They do
   * unless told `none`.
   */
  readonly memos?: "history" | "none" | MemoOptions;
  /** Spends only what this subaddress received, and brings the change back to it, so that it holds what is left. */
  readonly from?: bigint;
  /** Brings the change to this subaddress instead. */
  readonly changeTo?: bigint;
  /** Spends these outputs and no others, by their public keys of 32 bytes. */
  readonly inputs?: readonly Uint8Array[];
  /** Spends no output that is worth more. */
  readonly maxInputValue?: bigint;
  /** The first block that cannot hold the payment any more; some fifty blocks ahead unless given. */
  readonly tombstoneBlock?: BlockIndex;
}

/** What memos tell beside the payment itself. */
export type MemoOptions =
  /** `sender`: index of the subaddress that recipients see as the sender's; `from`, or else 0, unless given. */
  | { readonly sender?: bigint; readonly paymentIntentId?: bigint }
  /** 64 bytes for whoever gives something for what is burned. The one payee has to be the burn address. */
  | { readonly redemption: Uint8Array };

/** The payment's change is an output, too. */
const MAX_PAYEES = MAX_OUTPUTS - 1;

interface ResolvedPayee {
  readonly to: PublicAddress;
  readonly amount: bigint;
  readonly tokenId: bigint;
  readonly paymentRequestId: bigint | undefined;
}

/**
 * The payment of one or several payees by one transaction.
 *
 * @throws SdkError `InvalidPayment`; AccountError for a code that cannot be read
 */
export function payeesOrder(
  account: AccountKeys,
  payees: readonly Payee[],
  id: string,
  options: PayOptions,
  find: (publicKey: Uint8Array) => WalletTxOut | undefined,
): IdentifiedOrder {
  const {
    fee,
    maxFee,
    from,
    changeTo: changeSubaddress = from,
    inputs,
    maxInputValue,
    tombstoneBlock,
  } = options;
  const resolved = payees.map(resolvePayee);
  const [first] = resolved;
  if (first === undefined) throw new SdkError("InvalidPayment", "nobody is to be paid");
  if (resolved.length > MAX_PAYEES) {
    throw new SdkError(
      "InvalidPayment",
      `one payment has ${MAX_PAYEES} payees at most; pay the others by another`,
    );
  }
  const { tokenId, paymentRequestId } = first;
  if (resolved.some((payee) => payee.tokenId !== tokenId)) {
    throw new SdkError(
      "InvalidPayment",
      "one payment is of one token; pay the others by payments of their own",
    );
  }
  const outlay = resolved.reduce((sum, { amount }) => sum + amount, 0n);
  const recipients = resolved.map(({ to }) => to);
  const detail = resolved.length === 1 ? "" : resolved.map(({ amount }) => amount).join(" ");
  return {
    id,
    terms: { purpose: "pay", tokenId, amount: outlay, recipients, detail, changeSubaddress },
    order: (keys): PaymentOrder => ({
      ...{ tokenId, outlay, fee, maxFee, recipients, keys, tombstoneBlock, changeSubaddress },
      inputs: inputs && inputsAmong(inputs.map(find), tokenId),
      isChoosable: ({ subaddressIndex, amount: { value } }) =>
        (from === undefined || subaddressIndex === from) &&
        (maxInputValue === undefined || value <= maxInputValue),
      memoBuilder: () => memosOf(account, options, paymentRequestId),
      addOutputs: (builder) =>
        resolved.map(({ to, amount: value }, position) =>
          builder.addOutput({ value, tokenId }, to, {
            txPrivateKey: keys.of(to, { value, tokenId }, position),
          }),
        ),
    }),
  };
}

function memosOf(
  account: AccountKeys,
  { memos, from }: PayOptions,
  paymentRequestId: bigint | undefined,
): MemoBuilder {
  if (memos === "none") return new EmptyMemoBuilder();
  const details = typeof memos === "object" ? memos : {};
  return "redemption" in details
    ? new BurnRedemptionMemoBuilder(details.redemption, { destinationMemo: true })
    : historyMemos(account, { sender: from, ...details, paymentRequestId });
}

/** @throws SdkError `UnknownOutput`, `InvalidPayment` */
function inputsAmong(found: readonly (WalletTxOut | undefined)[], tokenId: bigint): readonly WalletTxOut[] {
  const inputs = found
    .filter((output) => output !== undefined)
    .filter(({ amount }) => amount.tokenId === tokenId);
  if (inputs.length < found.length) {
    throw new SdkError(
      "UnknownOutput",
      `the account has no output of token ${tokenId} with one of these public keys`,
    );
  }
  if (new Set(inputs).size < inputs.length) {
    throw new SdkError("InvalidPayment", "an output is named twice, and can be spent once");
  }
  return inputs;
}

/** What each recipient of a payment gets, in smallest units. */
export function amountsOf({ recipients, amount, detail }: PaymentTerms): readonly bigint[] {
  return recipients.length === 1 ? [amount] : detail.split(" ").map(BigInt);
}

function resolvePayee({ to, amount, tokenId, paymentRequestId }: Payee): ResolvedPayee {
  const asked = typeof to === "string" ? readTarget(to) : { address: to };
  const value = amount ?? asked.value;
  if (value === undefined || value <= 0n) {
    throw new SdkError("InvalidPayment", "there is no amount to pay; it has to be more than nothing");
  }
  return {
    to: asked.address,
    amount: value,
    tokenId: tokenId ?? asked.tokenId ?? 0n,
    paymentRequestId: paymentRequestId ?? asked.paymentId,
  };
}

interface Target {
  readonly address: PublicAddress;
  readonly value?: bigint | undefined;
  readonly tokenId?: bigint | undefined;
  readonly paymentId?: bigint | undefined;
}

function readTarget(text: string): Target {
  const content = readPrintable(text);
  if (content.kind === "publicAddress") return { address: content.address };
  if (content.kind === "paymentRequest") {
    const { address, value, tokenId, paymentId } = content.request;
    // 0 leaves either open.
    return { address, tokenId, value: value || undefined, paymentId: paymentId || undefined };
  }
  throw new SdkError(
    "InvalidPayment",
    content.kind === "txOutGiftCode"
      ? "this is a gift code, which is claimed, not paid"
      : "this code names nobody to pay; ask for an address",
  );
}
