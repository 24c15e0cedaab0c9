import type { Balance } from "@mobilecoin-ts/sdk";
import { estimateFee } from "@mobilecoin-ts/sdk/internal/values";
import type { Token } from "@mobilecoin-ts/sdk/worker";
import type { Language } from "@mobilecoin-ts/ui";
import { amount as amountText, list } from "@mobilecoin-ts/ui/format";
import type { Rate } from "../../network/rates/rate.ts";
import { findShortfall, type Limits } from "../../spend/limits.ts";
import { fiatToToken } from "./fiat-entry.ts";
import { messages } from "./messages.ts";
import { type ReadAmount, typedAmount } from "./read-amount.ts";

/** Everything that the user has entered in an amount form. The page holds it, so that it outlasts a review or a merge. */
export interface AmountEntry {
  /** The token amount as it was typed. */
  readonly typed: string;
  /** The token, or undefined to follow `chooseToken` until the user enters something. */
  readonly tokenId?: bigint | undefined;
  /** Whether the user chose Max, so that the amount follows the available amount. */
  readonly isMax?: boolean | undefined;
  /** The field's text while it shows a fiat amount. Once edited, it determines the token amount. */
  readonly fiat?:
    | { readonly text: string; readonly currency: string; readonly isEdited: boolean }
    | undefined;
}

/** The account's funds in one token, as a form may show them. */
export interface Funds {
  readonly token: Token;
  readonly limits: Limits;
  /** The balance, or undefined while it is unknown. */
  readonly balance: Pick<Balance, "total" | "spendable"> | undefined;
  readonly areHidden: boolean;
}

/** Returns the tokens that a form offers: only the required one, or else MOB, the selected one and those with a balance. */
export function listTokenIds(
  tokens: readonly Pick<Token, "id">[],
  balances: ReadonlyMap<bigint, Pick<Balance, "total">>,
  selected: bigint | undefined,
  required: bigint | undefined,
): readonly bigint[] {
  if (required !== undefined) return [required];
  return tokens
    .map(({ id }) => id)
    .filter((id) => id === 0n || id === selected || (balances.get(id)?.total ?? 0n) > 0n);
}

/** Returns the token that a form starts in: the first one whose balance is above the fee, or else MOB. */
export function chooseToken(tokens: readonly Token[], balances: ReadonlyMap<bigint, Balance>): bigint {
  return tokens.find(({ id }) => (balances.get(id)?.total ?? 0n) > estimateFee(id))?.id ?? 0n;
}

/** Returns the text of the token amount that an entry stands for. It is empty for a fiat amount without a rate. */
export function resolveEntry(
  { typed, isMax, fiat }: AmountEntry,
  { token, limits }: Pick<Funds, "token" | "limits">,
  rate: Rate | undefined,
  language: Language,
): string {
  if (fiat?.isEdited) return rate === undefined ? "" : fiatToToken(fiat.text, rate, token, language);
  return isMax ? typedAmount(limits.max, token, language) : typed;
}

/** Returns the error for text that is not an amount, or undefined if the text is valid or empty. */
export function describeProblem(read: ReadAmount, { decimals }: Pick<Token, "decimals">): string | undefined {
  if (!("problem" in read) || read.problem === "empty") return undefined;
  if (read.problem === "ambiguous") return messages.ambiguous(list(read.readings, "or"));
  return read.problem === "places" ? messages.tooManyPlaces(decimals) : messages.problems[read.problem];
}

/** Returns the hint that names the available amount, unless that is unknown or hidden. */
export function describeAvailable({ token, limits, balance, areHidden }: Funds): string | undefined {
  return balance === undefined || areHidden ? undefined : messages.available(amountText(limits.max, token));
}

/** Returns the error for an amount that the other party's fee would use up. */
export function checkMinimum(amount: bigint, { token, limits }: Funds): string | undefined {
  return amount < limits.min ? messages.belowFee(amountText(limits.min - 1n, token)) : undefined;
}

/** Returns the error for an amount above the available amount. It names the same amount as `describeAvailable`. */
export function checkMaximum(
  amount: bigint,
  { token, limits, balance, areHidden }: Funds,
): string | undefined {
  const shortfall = balance && findShortfall(amount, limits, balance);
  if (shortfall === undefined) return undefined;
  const problem = messages.shortfalls[shortfall];
  return areHidden ? problem : messages.withAvailable(problem, amountText(limits.max, token));
}
