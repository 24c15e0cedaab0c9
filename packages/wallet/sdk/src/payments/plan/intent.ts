import { AccountKey, DEFAULT_SUBADDRESS, shortAddressHash } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { decryptMemo, type MemoBuilder, RthMemoBuilder } from "@mobilecoin-ts/transaction";
import type { UnverifiedTxOut, WalletTxOut } from "../../account/outputs/wallet-tx-out.ts";
import type { OwnedOutputs } from "../../account/state/owned-outputs.ts";
import type { AccountKeys } from "../../signing/account-keys.ts";
import type { TokenSource } from "../../tokens.ts";
import { prefixOf, spentKeyImages } from "../journal/attempt.ts";
import type { PaymentRecord } from "../journal/state.ts";
import { type AmountLike, readValue } from "../model/arguments.ts";
import type { PaymentOutput } from "../model/outputs.ts";
import { idOfSpending } from "../model/payment-ids.ts";
import type { NamedTerms, PaymentPurpose, RepeatOptions } from "../model/terms.ts";
import type { UnsignedPayment } from "../model/unsigned-payment.ts";
import type { GiftOutput, PaymentInput, TakenOffer } from "./inputs.ts";
import type { DraftReads } from "./quoted-reads.ts";

/**
 * A request to move funds. Its `terms` determine the outputs to create. The other fields only affect how those outputs
 * are funded.
 */
export interface Intent extends NamedTerms, RepeatOptions {
  /** Returns a new memo builder for each transaction. */
  readonly memoBuilder: () => MemoBuilder;
  /** The subaddress that sender memos identify as the sender. Defaults to 0. */
  readonly sender?: bigint | undefined;
  /** The id that `memoBuilder` writes to the payee memos. */
  readonly paymentRequestId?: bigint | undefined;
  /** The request id of each payee, even if the payment has no memos. */
  readonly requestIds?: readonly (bigint | undefined)[];
  /** Whether a payee is a request that states an amount, so that a second payment would exceed it. */
  readonly isAmountRequested?: boolean;
  /** Whether a payee is an invoice's link. */
  readonly isInvoice?: boolean;
  /** The check for repeats, if the call has one. */
  readonly guard?: StoreGuard | undefined;
  /** Runs before the call uses the network, unless the store already shows that the key cannot pay these terms. */
  readonly onAdmitted?: () => Promise<void>;
  /** Runs just before a transaction is stored, when the outputs and open payments are current. It may reject the transaction. */
  readonly beforeStoring?: () => Promise<void>;
  /** See `PayOptions.savesCall`. */
  readonly raisesFee?: boolean | undefined;
  /**
   * Whether to omit the lock output, which enforces the idempotency key. Set this if the caller can never retry the
   * payment with the same id.
   */
  readonly isUnkeyed?: boolean;
  /** See `PayOptions.series`. */
  readonly series?: string | undefined;
  /** The fee. Defaults to the network's minimum. */
  readonly fee?: bigint | undefined;
  readonly maxFee?: bigint | undefined;
  /** Returns the exact outputs to spend. It is called after a sync. */
  readonly inputs?: (() => readonly PaymentInput[]) | undefined;
  /** Returns earlier reads that replace the sync before the first transaction, if they are recent enough. */
  readonly reuseReads?: (signal: AbortSignal | undefined) => DraftReads | undefined;
  /** Whether another merge of the same round follows, so that both can be tracked together. */
  readonly hasSuccessor?: boolean | undefined;
  /** The public keys that `inputs` looks up, which must be loaded first. */
  readonly inputKeys?: readonly Uint8Array[] | undefined;
  /** Returns whether coin selection may use an output. */
  readonly isSelectable?: ((output: UnverifiedTxOut) => boolean) | undefined;
  /** Whether coin selection may fall back to outputs whose key images are unknown. */
  readonly spendsUnverified?: boolean;
  readonly tombstoneBlock?: bigint | undefined;
  /** See `PayOptions.authorize`. */
  readonly authorize?:
    | ((built: UnsignedPayment, outputs: readonly PaymentOutput[]) => Promise<void> | undefined)
    | undefined;
  /**
   * The tombstone block of the offer being cancelled, or 0 if it never expires. It distinguishes that offer from later
   * offers of the same output.
   */
  readonly offerTombstone?: bigint | undefined;
  /** The offer being accepted, if the payment is a swap. */
  readonly taken?: TakenOffer | undefined;
}

/** A payment that is compared with earlier ones. All sweeps of a token to one recipient are equal. */
export interface RepeatOrder
  extends Pick<
    Intent,
    "id" | "terms" | "paymentRequestId" | "requestIds" | "isAmountRequested" | "isInvoice"
  > {
  readonly isSweep?: boolean | undefined;
}

/** Keeps a call from storing a payment that repeats another. Both methods throw SdkError `RepeatedPayment`. */
export interface StoreGuard {
  /** Rejects the payment early, before it costs a prompt, a query or a merge. */
  check(): Promise<void>;
  /** Checks the payment, and stores it atomically with that check. `store` must pass its argument to `Journal.apply`, and may run again. */
  store<T>(signal: AbortSignal | undefined, store: (revision?: number) => Promise<T>): Promise<T>;
}

/** The guard of a call that is not checked. */
export const UNGUARDED: StoreGuard = { check: async () => {}, store: (_signal, store) => store() };

/**
 * Returns whether the transaction stored by an earlier call can be reused for this intent. The record's newest
 * transaction must match the intent's options, and its inputs must not be reserved.
 */
export function satisfiesIntent(
  { terms, attempts }: PaymentRecord,
  intent: Intent,
  outputs: OwnedOutputs,
  isReserved: (output: WalletTxOut) => boolean,
): boolean {
  const built = attempts.at(-1)?.built;
  if (built === undefined) return false;
  const { fee = built.fee, maxFee = built.fee, tombstoneBlock = built.tombstoneBlock, isSelectable } = intent;
  const inputs = spentKeyImages(built, outputs).flatMap((keyImage) => outputs.findUnspent(keyImage) ?? []);
  return (
    terms.tokenId === intent.terms.tokenId &&
    intent.inputs === undefined &&
    intent.authorize === undefined &&
    built.fee === fee &&
    built.fee <= maxFee &&
    built.tombstoneBlock <= tombstoneBlock &&
    terms.changeSubaddress === intent.terms.changeSubaddress &&
    inputs.every((input) => !isReserved(input) && (isSelectable?.(input) ?? true))
  );
}

/**
 * Returns whether a stored transaction has the memos that this intent requests. Only the payee memos in the record's
 * newest transaction are compared.
 */
export function hasRequestedMemos(
  { attempts }: PaymentRecord,
  intent: Intent,
  account: AccountKeys,
): boolean {
  const attempt = attempts.at(-1);
  // Without the spend key, sender memos are either blank or completed by a signer, so they cannot be compared.
  const leg = attempt?.outputs.find(
    ({ role }) => role === "burn" || (role === "payee" && account instanceof AccountKey),
  );
  const { publicKey, amount, recipient, sharedSecret } = leg ?? {};
  if (!attempt || !publicKey || !amount || !recipient || !sharedSecret) return true;
  const eMemo = prefixOf(attempt.built).outputs.find((txOut) =>
    equalBytes(txOut.publicKey, publicKey),
  )?.eMemo;
  if (eMemo === undefined || eMemo.length === 0) return true;
  const memos = intent.memoBuilder();
  memos.setFee({ value: attempt.built.fee, tokenId: amount.tokenId });
  return equalBytes(
    decryptMemo(eMemo, sharedSecret),
    memos.memoForOutput(amount, recipient, { txPublicKey: publicKey }),
  );
}

/**
 * Returns an intent that sweeps one output to the account's change subaddress. The fee is deducted from the output's
 * value.
 */
export function sweepIntent(
  network: TokenSource,
  purpose: PaymentPurpose,
  input: WalletTxOut | GiftOutput,
  maxFee: AmountLike | undefined,
  memoBuilder: () => MemoBuilder,
): Intent {
  const { tokenId, value } = input.amount;
  return {
    id: idOfSpending(purpose, input.keyImage),
    keyImage: input.keyImage,
    terms: { purpose, tokenId, amount: value, recipients: [], detail: "" },
    maxFee: readValue(network, maxFee, tokenId, "maxFee"),
    inputs: () => [input],
    memoBuilder,
  };
}

export interface HistoryMemoOptions {
  readonly paymentRequestId?: bigint | undefined;
  readonly paymentIntentId?: bigint | undefined;
  /** The subaddress that recipients see as the sender. Defaults to 0. */
  readonly sender?: bigint | undefined;
}

/**
 * Returns a memo builder that writes sender and destination memos. For a view-only account, the signer adds the MACs
 * later.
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
