/**
 * Decides whether an account is short of funds or only lagging. A shortfall is final only if coin selection saw every
 * block that the network is known to have. Otherwise, the error has `data.blocksBehind`.
 */
import type { OwnedOutputs } from "../../account/state/owned-outputs.ts";
import { SdkError } from "../../error.ts";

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

/** Adds the value that pending payments hold to an `InsufficientFunds` error, if it would cover the shortfall. */
export function explainReserved(error: SdkError, reserved: bigint): SdkError {
  if (reserved === 0n || !error.is("InsufficientFunds")) return error;
  if (error.data.available + reserved < error.data.required) return error;
  return new SdkError("InsufficientFunds", error.message, { data: { ...error.data, reserved } });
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
