import { AccountKey, DEFAULT_SUBADDRESS, type PublicAddress, shortAddressHash } from "@mobilecoin-ts/account";
import {
  type BuiltOutput,
  type MemoBuilder,
  RthMemoBuilder,
  type TransactionBuilder,
} from "@mobilecoin-ts/transaction";
import type { AccountKeys } from "../signing/account-keys.ts";
import type { WalletTxOut } from "../sync/wallet-tx-out.ts";
import type { OutputKeys } from "./output-keys.ts";
import type { PaymentInput, TakenOffer } from "./payment-input.ts";
import type { PaymentOptions } from "./prepared-payment.ts";

/** What a transaction is to do, whichever outputs of the account pay for it. */
export interface PaymentOrder {
  /** Of what the account's outputs pay, and the fee's unless an offer pays that. */
  readonly tokenId: bigint;
  /** What they pay beside the fee, in smallest units. */
  readonly outlay: bigint;
  /** The network's minimum unless given. */
  readonly fee?: bigint | undefined;
  /** Nothing is paid where the network asks for more. */
  readonly maxFee?: bigint | undefined;
  /** Spends these and no others; what they are worth beyond outlay and fee is change. */
  readonly inputs?: readonly PaymentInput[] | undefined;
  /** Which of the account's outputs may be chosen; any unless given. */
  readonly isChoosable?: ((output: WalletTxOut) => boolean) | undefined;
  /** Where change goes; the change subaddress unless given. */
  readonly changeSubaddress?: bigint | undefined;
  /** The first block that cannot hold the transaction; as the wallet has it unless given. */
  readonly tombstoneBlock?: bigint | undefined;
  /** An offer that the transaction takes. */
  readonly taken?: TakenOffer | undefined;
  /** Whose Fog keys the outputs need, beside the account's own. */
  readonly recipients: readonly PublicAddress[];
  /** One for each transaction. */
  readonly memoBuilder: () => MemoBuilder;
  /** Adds all outputs but the change. The first of those it gives stands for the payment. */
  readonly addOutputs: (builder: TransactionBuilder, fee: bigint) => readonly BuiltOutput[];
  /** Throws where nothing is to be built any more, as of the newest blocks. */
  readonly requireOpen?: (() => void) | undefined;
  /** Of a payment that no two transactions may make; chance decides unless given. */
  readonly keys?: OutputKeys | undefined;
}

/** The order of a payment to one address, whose memos tell both sides of it. */
export function paymentOrder(account: AccountKey, payment: PaymentOptions, keys?: OutputKeys): PaymentOrder {
  const { to, amount: value, tokenId = 0n, fee, paymentRequestId } = payment;
  return {
    tokenId,
    outlay: value,
    fee,
    recipients: [to],
    memoBuilder: () => historyMemos(account, { paymentRequestId }),
    addOutputs: (builder) => [
      builder.addOutput({ value, tokenId }, to, { txPrivateKey: keys?.of(to, { value, tokenId }) }),
    ],
    keys,
  };
}

export interface HistoryMemoOptions {
  readonly paymentRequestId?: bigint | undefined;
  readonly paymentIntentId?: bigint | undefined;
  /** Index of the subaddress that recipients see as the sender's; 0 unless given. */
  readonly sender?: bigint | undefined;
}

/**
 * Memos by which the recipient knows who paid, and the account whom it paid. Where the spend key is elsewhere, the former await
 * their MAC.
 */
export function historyMemos(
  account: AccountKeys,
  { sender = DEFAULT_SUBADDRESS, ...ids }: HistoryMemoOptions = {},
): MemoBuilder {
  return new RthMemoBuilder({
    senderCredential: {
      addressHash: shortAddressHash(account.subaddress(sender)),
      subaddressSpendPrivateKey:
        account instanceof AccountKey ? account.subaddressSpendPrivateKey(sender) : undefined,
    },
    ...ids,
    destinationMemo: true,
  });
}
