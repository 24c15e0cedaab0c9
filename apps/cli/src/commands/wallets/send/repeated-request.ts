import { UserError } from "@mobilecoin-ts/operations";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { formatTokenAmount, type OpenWallet } from "@mobilecoin-ts/sdk";
import type { RequestTotal } from "@mobilecoin-ts/sdk/internal";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import { confirm, isInteractive } from "../../../terminal/confirm.ts";
import { RepeatError } from "../../../wallet/payment-failure.ts";
import type { WalletScope } from "../../../wallet/wallet-scope.ts";
import type { WalletSession } from "../../../wallet/wallet-session.ts";
import { NOT_SENT, type PaymentOrder } from "./review-payment.ts";

interface RequestOptions {
  readonly to: string;
  readonly idempotencyKey?: string;
  readonly yes?: boolean;
  readonly json?: boolean;
}

/**
 * Warns if the account has already paid the request in `--to`, or is paying it with another key. If the user can respond,
 * and no review follows, it also asks for confirmation.
 *
 * @throws UserError if the user declines, or the command has `--yes` and no key.
 */
export async function warnOfRepeatedRequest(
  { terminal, running }: Pick<WalletScope, "terminal" | "running">,
  session: WalletSession,
  { idempotencyKey, isConfirmed }: Pick<PaymentOrder, "idempotencyKey" | "isConfirmed">,
  { to, idempotencyKey: chosenKey, yes, json }: RequestOptions,
): Promise<void> {
  const { wallet, signal } = session;
  const needsKeyToRepeat = yes === true && chosenKey === undefined;
  const total = await wallet[INTERNALS].readRequestTotal(to, idempotencyKey).catch((error: unknown) => {
    if (needsKeyToRepeat)
      throw new RepeatError(`cannot check for earlier payments of this request: ${reasonOf(error)}`);
    // A payment does not need the history, so an unreadable history must not stop it.
    terminal.err.write(`warning: cannot check for earlier payments of this request: ${reasonOf(error)}\n`);
    return undefined;
  });
  const facts = total === undefined ? [] : describeTotal(session, total);
  if (facts.length === 0) return;
  if (needsKeyToRepeat) throw new RepeatError(facts.join("; "));
  if (await isRetry(wallet, idempotencyKey)) return;
  terminal.err.write(`warning: ${facts.join("; ")}; this command makes an additional payment\n`);
  if (!isConfirmed || yes || json || running !== undefined || !isInteractive(terminal)) return;
  if (!(await confirm(terminal, "Send another payment for this request?", signal)))
    throw new UserError("the payment was not confirmed", { advice: NOT_SENT });
}

/** Returns whether a key is pending or in the ledger, so that it cannot make another payment. */
export async function isRetry(wallet: OpenWallet, idempotencyKey: string): Promise<boolean> {
  const state = (await wallet.payment(idempotencyKey))?.status.state;
  return state === "paid" || state === "underWay" || wallet[INTERNALS].hasSyncedLock(idempotencyKey);
}

function describeTotal({ network }: WalletSession, total: RequestTotal): readonly string[] {
  const { paid, pending, remaining, hasUnknownShare } = total;
  const format = (amounts: RequestTotal["paid"]) =>
    amounts.map(({ value, tokenId }) => formatTokenAmount(value, tokenId, network)).join(" and ");
  const facts: string[] = [];
  if (paid.length > 0) {
    let extent = "";
    if (remaining?.value === 0n) extent = ", so it is paid in full";
    else if (remaining !== undefined) extent = `, and at most ${format([remaining])} is still unpaid`;
    facts.push(`this account has already paid ${format(paid)} for this request${extent}`);
  }
  if (hasUnknownShare)
    facts.push("an earlier payment to several recipients has paid an unknown amount for this request");
  if (pending.length > 0)
    facts.push(`earlier payments of ${format(pending)} for this request may still complete`);
  return facts;
}
