import {
  addressesEqual,
  DEFAULT_SUBADDRESS,
  type PublicAddress,
  readPrintable,
  type TransferPayload,
  transferPayloadAccountKey,
} from "@mobilecoin-ts/account";
import { SdkError } from "@mobilecoin-ts/sdk";
import { txoIdOf } from "../../engine/accounts/txo-id.ts";
import type { ServiceAccount, WalletEngine } from "../../engine/engine.ts";
import { keyOfClaim } from "../../engine/payments/payment-ids.ts";
import { submitTransaction } from "../../engine/payments/submit-transaction.ts";
import { buildProposal } from "../../mobilecoind/building/build-proposal.ts";
import { networkTerms } from "../../mobilecoind/building/network-terms.ts";
import { memoBuilderOf } from "../../mobilecoind/memo.ts";
import { paymentOf } from "../../mobilecoind/tx-proposal.ts";
import type { UnspentTxOut } from "../../mobilecoind/unspent-tx-out.ts";
import { findAssigned } from "../methods/addresses.ts";
import { giftLabel, statusOfGift } from "./gift-status.ts";

/**
 * Pays the value of a gift, minus the fee, to `address` and returns the id of the new output. If `address` is
 * undefined, a new address is assigned in `account`. Callers credit a customer when this call succeeds, so it fails if
 * the ledger already shows the gift as claimed.
 *
 * @throws SdkError `GiftUnavailable`, `InsufficientFunds`, and any error from `ServiceAccount.claimGift`
 */
export async function claimGift(
  engine: WalletEngine,
  account: ServiceAccount,
  code: string,
  address: PublicAddress | undefined,
): Promise<string> {
  const content = readPrintable(code);
  if (content.kind !== "transferPayload") {
    // This is a gift code in the SDK's own format, which full-service cannot read. Only an account with a spend key can
    // claim it.
    const assigned = address && (await findAssigned(engine, address));
    return claimInto(engine.account(assigned?.accountId ?? account.id), code, assigned?.subaddressIndex);
  }
  const { payload } = content;
  const { state, output } = await statusOfGift(engine.ledger, payload);
  if (output === undefined) throw unavailable("pending");
  if (state === "GiftCodeClaimed") throw unavailable("claimed");

  const recipient =
    address ??
    (await earlierRecipient(engine, account, output)) ??
    (await account.assignAddress(giftLabel(payload))).address;
  const assigned = await engine.reads.findAddress(recipient);
  const owner = assigned && engine.account(assigned.accountId);
  return owner?.kind === "full"
    ? claimInto(owner, code, assigned?.subaddressIndex)
    : sweep(engine, payload, output, recipient);
}

/**
 * Returns the recipient address of the account's earlier claim of this gift, if any, so that a retry does not assign a
 * second address.
 */
async function earlierRecipient(
  engine: WalletEngine,
  { id: accountId }: ServiceAccount,
  { keyImage }: UnspentTxOut,
): Promise<PublicAddress | undefined> {
  const log = await engine.reads.findPaymentLog(accountId, keyOfClaim(keyImage));
  return log?.outputs[0]?.recipient;
}

/** Claims a gift through an account's payment journal, which resubmits the claim until it is final. */
async function claimInto(
  account: ServiceAccount,
  code: string,
  subaddress = DEFAULT_SUBADDRESS,
): Promise<string> {
  const [output] = (await account.claimGift(code, { subaddress })).outputs;
  if (output !== undefined && addressesEqual(output.recipient, account.addressAt(subaddress)))
    return output.txoId;
  // The account has an earlier claim of this gift, which pays another address.
  throw unavailable("claimed");
}

/**
 * Uses a gift's own keys to send its funds to an address that no account in this service can spend from. The claim is
 * not tracked.
 */
async function sweep(
  engine: WalletEngine,
  payload: TransferPayload,
  input: UnspentTxOut,
  receiver: PublicAddress,
): Promise<string> {
  const account = transferPayloadAccountKey(payload);
  const { tokenId, value } = input.amount;
  const terms = await networkTerms(engine, tokenId, 0n);
  if (value <= terms.fee) {
    throw new SdkError(
      "InsufficientFunds",
      `the gift's value of ${value} does not exceed the fee of ${terms.fee}`,
    );
  }
  const order = {
    account,
    terms,
    feeTokenId: tokenId,
    outlays: [{ amount: { value: value - terms.fee, tokenId }, receiver, txPrivateKey: undefined }],
    changeSubaddress: DEFAULT_SUBADDRESS,
    memoBuilder: memoBuilderOf({ kind: "history" }, account),
  };
  const payment = paymentOf(await buildProposal(engine, order, [input]));
  await submitTransaction(engine, payment);
  // The order has exactly one outlay.
  return txoIdOf(payment.payees[0]!.txOut);
}

function unavailable(state: "pending" | "claimed"): SdkError {
  const message =
    state === "pending"
      ? "the gift is not in the ledger yet; retry shortly"
      : "the gift has already been claimed";
  return new SdkError("GiftUnavailable", message, { data: { state }, retryable: state === "pending" });
}
