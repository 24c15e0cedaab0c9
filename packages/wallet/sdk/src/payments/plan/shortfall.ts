/**
 * Decides whether an account is short of funds or only lagging. A shortfall is final only if coin selection saw every
 * block that the network is known to have. Otherwise, the error has `data.blocksBehind`.
 */
import type { Amount } from "@mobilecoin-ts/transaction";
import type { OwnedOutputs } from "../../account/state/owned-outputs.ts";
import { formatTokenAmount } from "../../amounts.ts";
import { SdkError } from "../../error.ts";
import type { TokenSource } from "../../tokens.ts";

interface ShortfallFacts {
  /** The number of blocks that coin selection saw. */
  readonly synced: bigint;
  /** The number of blocks that the network is known to have. */
  readonly network: bigint;
  readonly usesFog: boolean;
  /** Whether the caller supplied the idempotency key, so that a missing block may contain this very payment. */
  readonly mayBeRetry: boolean;
  /** Whether the payment needs the change of outputs that Fog reports as spent in a missing block. */
  readonly awaitsChange: boolean;
}

export function isShortfall(error: unknown): error is SdkError {
  return error instanceof SdkError && (error.is("InsufficientFunds") || error.is("WouldNeedDefragmentation"));
}

/**
 * Returns the error to report for a shortfall. If the account's own payments in the missing blocks may explain it, the
 * result is a retryable error that claims nothing about the funds.
 */
export function classifyShortfall(error: SdkError, facts: ShortfallFacts): SdkError {
  const { synced, network, mayBeRetry, awaitsChange } = facts;
  if (synced >= network && !awaitsChange) return error;
  if (awaitsChange || (mayBeRetry && error.code === "InsufficientFunds")) return reportLag(facts);
  const { blocksBehind, progress } = describeLag(facts);
  return new SdkError(error.code, `${error.message} (${progress})`, {
    data: { ...error.data, blocksBehind },
  });
}

/** The terms by which a user recognizes an offer. */
export interface OpenOffer {
  readonly gives: Amount;
  readonly wants: Amount;
  readonly tombstoneBlock: bigint | undefined;
}

/** The unspent funds of a token that coin selection could not use. */
export interface HeldFunds {
  readonly tokenId: bigint;
  /** The value that pending payments hold. */
  readonly pending: bigint;
  /** The open offers, each with the value of the output that it has reserved. */
  readonly offers: readonly { readonly offer: OpenOffer; readonly value: bigint }[];
  /** The value that must remain in the account, in addition to the error's `required`. */
  readonly kept: bigint;
}

/**
 * Adds the reserved value to an `InsufficientFunds` error, if it would cover the shortfall. If waiting for pending payments
 * is not enough, the message names the offer that holds the most.
 */
export function explainReserved(error: SdkError, held: HeldFunds, tokens: TokenSource): SdkError {
  // A swap can also lack the fee, which is in the other token.
  if (!error.is("InsufficientFunds") || error.data.tokenId !== held.tokenId) return error;
  const { tokenId, pending, offers, kept } = held;
  const missing = error.data.required + kept - error.data.available;
  if (pending > 0n && pending >= missing)
    return new SdkError("InsufficientFunds", error.message, { data: { ...error.data, reserved: pending } });

  const offered = offers.reduce((sum, { value }) => sum + value, 0n);
  const [largest, ...others] = offers.toSorted((a, b) => Number(b.value - a.value));
  if (largest === undefined || pending + offered < missing) return error;

  const format = (amount: Amount) => formatTokenAmount(amount.value, amount.tokenId, tokens);
  const { gives, wants, tombstoneBlock } = largest.offer;
  const holder = `the open offer of ${format(gives)} for ${format(wants)} has reserved ${format({ value: largest.value, tokenId })}`;
  const rest =
    others.length > 0
      ? `, and other offers have reserved ${format({ value: offered - largest.value, tokenId })}`
      : "";
  const expiry = tombstoneBlock === undefined ? "" : `, or wait until it expires at block ${tombstoneBlock}`;
  const message = `${error.message}, because ${holder}${rest}; cancel it with \`swaps.cancel\`${expiry}`;
  return new SdkError("InsufficientFunds", message, {
    data: { ...error.data, reserved: pending + offered, offered },
  });
}

/** Returns the retryable error for a payment that depends on outputs whose spend checks have not finished. */
export function reportChecks({ spendChecks }: OwnedOutputs): SdkError {
  const { from = 0n, to = 1n } = spendChecks.findRange() ?? {};
  return new SdkError(
    "NodeUnavailable",
    `the payment depends on old outputs, and the scan that checks whether they were spent is at block ${from} of ${to}; retry with the same idempotency key when it has finished`,
    { retryable: true, data: { blocksBehind: to - from } },
  );
}

type Lag = Pick<ShortfallFacts, "synced" | "network" | "usesFog">;

function describeLag({ synced, network }: Lag) {
  // If change is missing, so is its block, even if the queried node does not have that block either.
  const blocksBehind = network > synced ? network - synced : 1n;
  return {
    blocksBehind,
    progress: `the wallet has synced only ${synced} of ${synced + blocksBehind} blocks`,
  };
}

/** Returns the retryable error for an account whose latest payments and change may be missing. */
export function reportLag(lag: Lag): SdkError {
  const { usesFog } = lag;
  const { blocksBehind, progress } = describeLag(lag);
  return new SdkError(
    usesFog ? "FogUnavailable" : "NodeUnavailable",
    `${usesFog ? "Fog" : "the ledger"} is behind the network (${progress}), so the account's latest payments and change may be missing; wait a moment, and retry a payment only with the same idempotency key`,
    { retryable: true, data: { blocksBehind } },
  );
}
