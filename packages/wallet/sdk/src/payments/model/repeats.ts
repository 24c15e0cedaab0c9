/**
 * The rule that keeps every client from paying twice by accident. `RepeatFinder` lists the earlier payments that a new one
 * may repeat, `selectRepeats` decides which of them stop a call, and `RepeatGuard` enforces that when the payment is stored.
 * Pages and hooks load this module, so it must not import cryptography.
 */
import type { Amount, BlockIndex } from "@mobilecoin-ts/transaction";
import { SdkError, type SdkErrorData } from "../../error.ts";

/** The time during which an equal payment may be an accidental repeat, in milliseconds. */
export const REPEAT_MS = 10 * 60_000;

/** The time after its block during which a payment whose result the caller never received may be repeated, in milliseconds. */
export const INTERRUPTED_MS = 7 * 24 * 60 * 60_000;

/** @internal An earlier payment that a new one may repeat. */
export interface Repeat {
  /** Identifies the payment in an approval: its key, or the public key of its change if only the ledger has it. */
  readonly id: string;
  readonly reason: SdkErrorData["RepeatedPayment"]["reason"];
  /** The payment's key, if this store has the payment. */
  readonly paymentId: string | undefined;
  /** Whether the new call would resume the earlier payment if it had that key. */
  readonly isResumable: boolean;
  /** The amount for the new payment's recipients, or undefined if only another device knows their share of a batch. */
  readonly amount: Amount | undefined;
  /** The payment's block, or undefined if the payment is undecided. */
  readonly blockIndex: BlockIndex | undefined;
  /** When the payment landed, in Unix milliseconds, if it has and the time is known. */
  readonly paidAt: number | undefined;
  /** The payment intent id in the payment's memo, if the wallet has synced one. */
  readonly paymentIntentId: bigint | undefined;
  /** Whether it rejects a call that has no key and that no person has reviewed. */
  readonly rejectsKeyless: boolean;
  /** Whether a review warns about it although the app or the user has chosen the key. */
  readonly concernsOwnKey: boolean;
}

/** @internal The period in which a paid payment counts as recent. It has no end. */
export interface RepeatPeriod {
  /** The start in Unix milliseconds. */
  readonly since: number;
  /** The first block that counts whatever its timestamp is, because clocks differ and some blocks have none. */
  readonly firstBlock?: bigint | undefined;
  /** Whether every payment whose time is unknown counts. */
  readonly includesUndated?: boolean | undefined;
}

/** @internal The options of `WalletInternals.findRepeats`. */
export interface RepeatQuery {
  /** The new payment's key. If it has been confirmed before, the period also includes the time since its first attempt. */
  readonly idempotencyKey?: string | undefined;
  readonly isSweep?: boolean | undefined;
  /** The period of an earlier result, for a review that is still open. Defaults to the last ten minutes. */
  readonly period?: RepeatPeriod | undefined;
}

/** @internal The result of `WalletInternals.findRepeats`. */
export interface FoundRepeats {
  /** The repeats, oldest first. */
  readonly repeats: readonly Repeat[];
  /** The period to pass in `RepeatCheck`, so that every later payment counts, however long the review stays open. */
  readonly period: RepeatPeriod;
}

/**
 * @internal How a call is checked for repeats. A call that has its own key and no review is not checked. Every check reads
 * `approved` and `rejects` again, so a sweep's `approve` can set them once a person has seen the amount.
 */
export interface RepeatCheck {
  /** Whether one of our clients has created the key, which then does not show that the payment is a separate one. The store remembers that. */
  readonly isKeyless: boolean;
  /** The period that the review has searched. Defaults to the ten minutes before the call. */
  readonly period?: RepeatPeriod | undefined;
  /** The ids of the repeats that a person has approved. It is undefined if no person has reviewed the payment. */
  readonly approved?: readonly string[] | undefined;
  /** With `allowRepeat`, the review's time in Unix milliseconds. Orders with their own keys that had failed by then are approved too. */
  readonly approvedAt?: number | undefined;
  /** Replaces the rule for the repeats that are not approved. */
  readonly rejects?: ((repeat: Repeat) => boolean) | undefined;
}

/** The internal options with which a layer between the app and the wallet describes the app's call. */
export interface CallerOptions {
  /** @internal See `RepeatCheck`. */
  readonly repeats?: RepeatCheck | undefined;
  /**
   * @internal Receives the payment's id at the start of the call. The call then counts as interrupted until the layer has
   * its result, and passes the id to `WalletInternals.acknowledge`.
   */
  readonly acknowledgesLater?: ((id: string) => void) | undefined;
  /** @internal Skips `requireCompleteKey`, because the layer has checked the key, repeats a saved call, or is the wallet service. */
  readonly acceptsAnyKey?: boolean | undefined;
}

/** Returns a public call's options, with the check for a call without a key if they have none. */
export function markKeyless<Options extends CallerOptions & { readonly idempotencyKey?: string }>(
  options: Options,
): Options {
  const hasKey = (options.idempotencyKey ?? undefined) !== undefined;
  return hasKey ? options : { ...options, repeats: options.repeats ?? { isKeyless: true } };
}

/** @internal Returns the repeats that stop a call. With an empty `approved`, they are the ones that its review warns about. */
export function selectRepeats(
  repeats: readonly Repeat[],
  { isKeyless, approved, rejects }: RepeatCheck,
  isRebuild = false,
): readonly Repeat[] {
  const isReviewed = approved !== undefined;
  return repeats.filter((repeat) => {
    if (approved?.includes(repeat.id)) return false;
    if (rejects !== undefined) return rejects(repeat);
    if (!isKeyless && !(isReviewed && repeat.concernsOwnKey)) return false;
    // Nobody is there to answer a warning about a rebuild.
    return (isReviewed && !isRebuild) || repeat.rejectsKeyless;
  });
}

const PROBLEMS: Readonly<Record<Repeat["reason"], string>> = {
  request: "this account has made or is making a payment to this request",
  equal: "an equal payment is undecided or recent",
  interrupted: "an equal payment was made although its call was interrupted",
  similar: "another payment to this recipient is undecided or recent",
};

/** @internal Returns the error that names the most important of some repeats, or undefined if there are none. */
export function explainRepeats(repeats: readonly Repeat[]): SdkError | undefined {
  const [repeat] = Object.keys(PROBLEMS).flatMap(
    (reason) => repeats.findLast((one) => one.reason === reason) ?? [],
  );
  return repeat && repeatedPayment(repeat.reason, repeats.findLast((one) => one.isResumable)?.paymentId);
}

/** Returns the error for a repeat. It has no `idempotencyKey`, because only the caller knows which key is right. */
export function repeatedPayment(reason: Repeat["reason"], earlierPaymentId: string | undefined): SdkError {
  const remedy =
    earlierPaymentId === undefined
      ? "check the history"
      : `if that payment is for the same order, resume it by passing "${earlierPaymentId}" (\`data.earlierPaymentId\`) as \`idempotencyKey\``;
  return new SdkError(
    "RepeatedPayment",
    `${PROBLEMS[reason]}, so this one was not sent; ${remedy}; to pay again, call \`pay\` with a new key from ` +
      "`createIdempotencyKey()`, or confirm a new review with `allowRepeat`",
    { data: { outcome: "unknown", reason, ...(earlierPaymentId !== undefined && { earlierPaymentId }) } },
  );
}
