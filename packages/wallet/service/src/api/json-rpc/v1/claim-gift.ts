/**
 * A claim is reported as successful only once its output is in the ledger, because callers credit a customer on success.
 * Until then, anyone else who has the code can take the gift, and a fee change can replace the output.
 */
import {
  addressesEqual,
  DEFAULT_SUBADDRESS,
  type PublicAddress,
  readPrintable,
} from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { CodedError, pause, systemClock } from "@mobilecoin-ts/runtime";
import { SdkError } from "@mobilecoin-ts/sdk";
import { isInvoiceIndex, NO_BLOCKS } from "@mobilecoin-ts/sdk/internal";
import type { TxOut } from "@mobilecoin-ts/transaction";
import { keyImageOfGift, keyOfClaim } from "../../../engine/indexing/payment-ids.ts";
import { toUnknownOutcome } from "../../../engine/payments/error-outcome.ts";
import { relay } from "../../../engine/payments/submit-transaction.ts";
import type { ServiceAccount, Txo, WalletEngine } from "../../../model/engine.ts";
import { WalletServiceError } from "../../../model/error.ts";
import { txoIdOf } from "../../../model/txo-id.ts";
import { hasSameKeys } from "../methods/find-assigned.ts";
import { giftLabel, readTransferCode, statusOfGift } from "./gift-status.ts";
import { buildGiftCodeClaim, buildTransferClaim, type OutsideClaim } from "./outside-claim.ts";
import { recoverClaim } from "./recover-claim.ts";

/** How long a call waits for the ledger. It is below the 30 seconds after which many HTTP clients give up. */
const WAIT_MS = 20_000;
const POLL_MS = 500;

/**
 * The keys of the claims in progress. Only one call at a time claims a gift, so that two calls never report the same
 * payment. Each API key has its own view of an engine, so the engine is identified by its `ledger`.
 */
const claimsByEngine = new WeakMap<WalletEngine["ledger"], Set<string>>();

interface Claim {
  readonly engine: WalletEngine;
  readonly code: string;
  readonly key: string;
  /** The time on the system clock at which the call stops waiting. */
  readonly deadline: number;
}

/**
 * Pays a gift's value, minus the fee, to `address` and returns the id of the output in the ledger. If `address` is
 * undefined, a transfer code pays a newly assigned address of `account`, and the SDK's code pays its main address. As in
 * full-service, the call fails if a transfer code was already claimed.
 *
 * @throws SdkError `GiftUnavailable`, `InsufficientFunds`, `OutcomeUnknown`; WalletServiceError `TransactionFailed`; any
 * error from `ServiceAccount.claimGift`
 */
export async function claimGift(
  engine: WalletEngine,
  account: ServiceAccount,
  code: string,
  address: PublicAddress | undefined,
  waitMs = WAIT_MS,
): Promise<string> {
  const key = keyOfClaim(code);
  const running = claimsByEngine.get(engine.ledger) ?? new Set();
  if (running.has(key)) throw unavailable("contested");
  claimsByEngine.set(engine.ledger, running.add(key));
  const claim = { engine, code, key, deadline: systemClock.now() + waitMs };
  return payClaim(claim, account, address).finally(() => running.delete(key));
}

async function payClaim(claim: Claim, account: ServiceAccount, address?: PublicAddress): Promise<string> {
  const { engine, code, key } = claim;
  const content = readPrintable(code);
  if (content.kind === "txOutGiftCode") {
    const recipient = address ?? account.mainAddress;
    return payTo(claim, recipient, async () => {
      const outside = await buildGiftCodeClaim(engine, content.giftCode, recipient);
      if (typeof outside === "string") throw unavailable(outside);
      return outside;
    });
  }
  const payload = readTransferCode(code);
  const { state, output } = await statusOfGift(engine.ledger, payload);
  if (output === undefined) throw unavailable("pending");
  const ownerId = (address && (await engine.reads.findAddress(address)))?.accountId ?? account.id;
  const earlier = (await engine.reads.findPaymentLog(ownerId, key))?.outputs[0]?.recipient;
  if (state === "GiftCodeClaimed") {
    const claimant = engine.account(ownerId);
    const paid =
      earlier ?? (await recoverClaim(engine, claimant, code, output, address))?.outputs[0]?.recipient;
    if (paid === undefined || !addressesEqual(paid, address ?? paid)) throw unavailable("claimed");
    const { id: txoId, txOut, subaddressIndex = DEFAULT_SUBADDRESS } = await confirm(claim, ownerId);
    const isAssigned =
      address !== undefined || (await assignAgain(engine, claimant, subaddressIndex, giftLabel(payload)));
    const advice = isAssigned
      ? ""
      : `; its address is unassigned, so assign the addresses below index ${subaddressIndex} and repeat the claim`;
    throw new SdkError(
      "GiftUnavailable",
      `your earlier claim received the gift, in output ${txoId}${advice}`,
      {
        data: { state: "claimed", outcome: "paid", txoId, publicKey: bytesToHex(txOut.publicKey) },
      },
    );
  }

  // A retry must not assign a second address.
  const recipient = address ?? earlier ?? (await account.assignAddress(giftLabel(payload))).address;
  return payTo(claim, recipient, () => buildTransferClaim(engine, payload, output, recipient));
}

/** Claims a gift through the account that can spend from `recipient`, or else with the transaction that `build` returns. */
async function payTo(
  claim: Claim,
  recipient: PublicAddress,
  build: () => Promise<OutsideClaim>,
): Promise<string> {
  const { engine } = claim;
  const assigned = await engine.reads.findAddress(recipient);
  const owner =
    assigned && hasSameKeys(assigned.address, recipient) ? engine.account(assigned.accountId) : undefined;
  if (owner?.kind === "full") return claimInto(claim, owner, assigned?.subaddressIndex);
  return sendOutside(claim, await build(), owner);
}

/** Repeats an earlier claim's assignment, which the store may lack. Returns false if lower addresses must come first. */
async function assignAgain(
  { reads }: WalletEngine,
  account: ServiceAccount,
  index: bigint,
  label: string,
): Promise<boolean> {
  if (isInvoiceIndex(index)) return true;
  if (account.isNextIndexInDoubt) {
    const assigned = await reads.findAddress(account.addressAt(index));
    // Repeating a higher index leaves this one without a comment.
    const isBlank = assigned?.comment === "" && account.namedAddresses === undefined;
    if (assigned === undefined || isBlank) await account.assignAddress(label, index);
    return true;
  }
  // Lower addresses are never skipped, because only the caller has their comments.
  if (index === account.nextSubaddressIndex) await account.assignAddress(label);
  return index < account.nextSubaddressIndex;
}

/** Claims a gift through an account's payment journal, which resubmits the claim until it is final. */
async function claimInto(
  claim: Claim,
  account: ServiceAccount,
  subaddress = DEFAULT_SUBADDRESS,
): Promise<string> {
  const [output] = (await account.claimGift(claim.code, { subaddress })).outputs;
  if (output !== undefined && addressesEqual(output.recipient, account.addressAt(subaddress)))
    return (await confirm(claim, account.id)).id;
  // The account has an earlier claim of this gift, which pays another address.
  throw unavailable("claimed");
}

/** Waits until an account's claim is final, and returns its output. Throws if the claim has failed. */
async function confirm(claim: Claim, accountId: string): Promise<Txo> {
  const { engine, code, key } = claim;
  const outcome = await waitFor(claim, async () => {
    const log = await engine.reads.findPaymentLog(accountId, key);
    if (log?.status === "failed") return log.status;
    return log?.status === "succeeded" ? log.outputs[0] && findReceived(engine, log.outputs[0]) : undefined;
  });
  if (outcome !== "failed") return outcome;
  if ((await engine.ledger.spentIn(keyImageOfGift(code), undefined, NO_BLOCKS)) !== undefined)
    throw unavailable("claimed");
  throw new WalletServiceError("TransactionFailed", "the claim paid nothing; repeat it", { retryable: true });
}

/** Returns an output if an account has received it. Over Fog, its id differs from that of the output that was built. */
async function findReceived({ reads }: WalletEngine, { publicKey }: Pick<TxOut, "publicKey">) {
  const txo = await reads.findTxo({ publicKey });
  return txo?.receivedBlockIndex === undefined ? undefined : txo;
}

/** Repeats `find` until it has a result, and returns that result. Errors, timeouts and shutdown report an unknown outcome. */
async function waitFor<T>({ engine, key, deadline }: Claim, find: () => Promise<T | undefined>): Promise<T> {
  let cause: unknown = new SdkError("OutcomeUnknown", "the claim is not confirmed yet", { retryable: true });
  do {
    const changed = new AbortController();
    using _watch = { [Symbol.dispose]: engine.watch(() => changed.abort()) };
    try {
      const found = await find();
      if (found !== undefined) return found;
    } catch (error) {
      cause = error;
    }
    if (engine.shutdown?.aborted) break;
    await pause(systemClock, POLL_MS, changed.signal);
  } while (cause instanceof CodedError && cause.retryable && systemClock.now() < deadline);
  throw toUnknownOutcome(cause, { idempotencyKey: key });
}

/**
 * Sends a claim to an address that no account in this service can spend from, and returns its output's id once it is in the
 * ledger. The claim is not stored.
 */
async function sendOutside(
  claim: Claim,
  { tx, txOut }: OutsideClaim,
  owner: ServiceAccount | undefined,
): Promise<string> {
  const { engine, code } = claim;
  const sinceSubmission = { from: engine.heights.local };
  await relay(engine, tx, undefined);
  const { outputs } = await waitFor(claim, async () => {
    const spentIn = await engine.ledger.spentIn(keyImageOfGift(code), undefined, sinceSubmission);
    return spentIn === undefined ? undefined : engine.ledger.blockOutputs(spentIn);
  });
  if (!outputs.map(txoIdOf).includes(txoIdOf(txOut))) throw unavailable("claimed");
  // The claim is paid, so it must succeed even if a view-only owner does not scan the output in time.
  const received = owner && (await waitFor(claim, () => findReceived(engine, txOut)).catch(() => undefined));
  return received?.id ?? txoIdOf(txOut);
}

function unavailable(reason: "pending" | "contested" | "claimed"): SdkError {
  const message = {
    pending: "the gift is not in the ledger yet; retry shortly",
    contested: "another call is claiming this gift; retry shortly",
    claimed: "the gift has already been claimed",
  }[reason];
  const state = reason === "claimed" ? reason : "pending";
  return new SdkError("GiftUnavailable", message, { data: { state }, retryable: state === "pending" });
}
