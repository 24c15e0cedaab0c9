import {
  addressesEqual,
  DEFAULT_SUBADDRESS,
  type PublicAddress,
  readPrintable,
  type TransferPayload,
  transferPayloadAccountKey,
} from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { SdkError } from "@mobilecoin-ts/sdk";
import { txoIdOf } from "../../engine/accounts/txo-id.ts";
import type { ServiceAccount, TransactionLog, WalletEngine } from "../../engine/engine.ts";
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
 * The calls in progress, by claim key. They run one at a time for each gift, so that each finds the earlier claims. Each
 * API key has its own view of an engine, so the engine is identified by its `ledger`.
 */
const callsByEngine = new WeakMap<WalletEngine["ledger"], Map<string, Promise<string>>>();

/**
 * Submits a payment of a gift's value, minus the fee, to `address` and returns the id of the new output. If `address` is
 * undefined, a new address is assigned in `account`. As in full-service, the call returns before the claim is in the
 * ledger, and fails once the ledger shows a transfer code as claimed, because callers credit a customer on success.
 *
 * @throws SdkError `GiftUnavailable`, `InsufficientFunds`, and any error from `ServiceAccount.claimGift`
 */
export async function claimGift(
  engine: WalletEngine,
  account: ServiceAccount,
  code: string,
  address: PublicAddress | undefined,
): Promise<string> {
  const key = keyOfClaim(code);
  const running = callsByEngine.get(engine.ledger) ?? new Map<string, Promise<string>>();
  callsByEngine.set(engine.ledger, running);
  // The earlier call reports its error to its own caller.
  while (running.has(key)) await running.get(key)?.catch(() => {});
  const call = submitClaim(engine, account, code, address, key).finally(() => running.delete(key));
  running.set(key, call);
  return call;
}

async function submitClaim(
  engine: WalletEngine,
  account: ServiceAccount,
  code: string,
  address: PublicAddress | undefined,
  key: string,
): Promise<string> {
  const logs = await Promise.all(engine.accounts.map(({ id }) => engine.reads.findPaymentLog(id, key)));
  const claims = logs.filter((log) => log !== undefined);
  const earlier = claims.find(({ accountId, outputs }) =>
    address ? outputs.some(({ recipient }) => addressesEqual(recipient, address)) : accountId === account.id,
  );
  const isContested = claims.some((log) => log !== earlier && canLand(log, engine.heights.network));
  const content = readPrintable(code);
  if (content.kind !== "transferPayload") {
    // This is a gift code in the SDK's own format, which full-service cannot read. Only an account with a spend key can
    // claim it.
    if (isContested && earlier?.status !== "succeeded") throw unavailable("contested");
    const assigned = address && (await findAssigned(engine, address));
    return claimInto(engine.account(assigned?.accountId ?? account.id), code, assigned?.subaddressIndex);
  }
  const { payload } = content;
  const { state, output } = await statusOfGift(engine.ledger, payload);
  if (output === undefined) throw unavailable("pending");
  if (state === "GiftCodeClaimed") throw await alreadyClaimed(engine, earlier);
  if (isContested) throw unavailable("contested");

  // A retry must not assign a second address.
  const recipient =
    address ?? earlier?.outputs[0]?.recipient ?? (await account.assignAddress(giftLabel(payload))).address;
  const assigned = await engine.reads.findAddress(recipient);
  const owner = assigned && engine.account(assigned.accountId);
  return owner?.kind === "full"
    ? claimInto(owner, code, assigned?.subaddressIndex)
    : sweep(engine, payload, output, recipient);
}

/** Returns whether a claim may still be paid. A rejected claim is `signed`, and a node may have forwarded it. */
function canLand({ status, tombstoneBlockIndex }: TransactionLog, blockCount: bigint): boolean {
  return status === "pending" || (status === "signed" && blockCount < (tombstoneBlockIndex ?? 0n));
}

/** Returns the error for a spent gift. It reports the outcome of the caller's earlier claim, if there is one. */
async function alreadyClaimed(
  { ledger }: WalletEngine,
  earlier: TransactionLog | undefined,
): Promise<SdkError> {
  if (earlier === undefined || earlier.status === "failed") return unavailable("claimed");
  // The log's status can lag behind the ledger, so look for the output itself.
  const { publicKey, txoId } = earlier.outputs[0] ?? {};
  const blockIndex = publicKey && (await ledger.blockOfTxOut(publicKey));
  const outputs = blockIndex === undefined ? [] : (await ledger.blockOutputs(blockIndex)).outputs;
  const paid = outputs.find((txOut) => txoIdOf(txOut) === txoId);
  if (paid === undefined || txoId === undefined) {
    const message = "it is not known yet whether your earlier claim received the gift; retry shortly";
    return new SdkError("GiftUnavailable", message, {
      data: { state: "claimed", outcome: "unknown" },
      retryable: true,
    });
  }
  return new SdkError("GiftUnavailable", `your earlier claim received the gift, in output ${txoId}`, {
    data: { state: "claimed", outcome: "paid", txoId, publicKey: bytesToHex(paid.publicKey) },
  });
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

function unavailable(reason: "pending" | "contested" | "claimed"): SdkError {
  const message = {
    pending: "the gift is not in the ledger yet; retry shortly",
    contested: "a claim of this gift to another address is pending; retry shortly",
    claimed: "the gift has already been claimed",
  }[reason];
  const state = reason === "claimed" ? reason : "pending";
  return new SdkError("GiftUnavailable", message, { data: { state }, retryable: state === "pending" });
}
