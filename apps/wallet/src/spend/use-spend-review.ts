import type { PaymentOutcome } from "@mobilecoin-ts/sdk/worker";
import { go, toast } from "@mobilecoin-ts/ui";
import { useLayoutEffect, useMemo } from "preact/hooks";
import { addReturnUrl } from "../codes/return-url.ts";
import { ledgerDevice } from "../device-access/this-browser.ts";
import { isLinkAction } from "../privacy/knowledge.ts";
import { serversOf } from "../recipients/servers.ts";
import { useAccount, useSession } from "../session/index.ts";
import { statusPath } from "../session/payments/status-path.ts";
import { useIntents } from "../session/payments/use-intents.ts";
import { messages } from "./messages.ts";
import type { Spender } from "./payment-spend.ts";
import type { AccountRepeat } from "./repeat-list.ts";
import { isRejected, type ReviewState, type Spend, SpendReview } from "./spend-review.ts";

/** A review as one render shows it. */
export interface ShownReview {
  readonly state: ReviewState;
  readonly repeats: readonly AccountRepeat[];
  readonly outflow: Spend["outflow"];
  readonly wasConfirmed?: boolean;
  readonly outcome?: PaymentOutcome;
  /** Confirms the state and the repeats of this render, even if it is called after a later one. */
  readonly confirm: () => void;
  readonly allowFee: () => void;
  readonly quoteAgain: () => void;
}

/**
 * Reviews a spend while the component is mounted. `spend` is read only on mount, and when the account changes.
 *
 * @param onSent called unless the user has left. By default, it opens the payment's status page.
 */
export function useSpendReview(spend: Spend, onSent = openStatus): ShownReview {
  const { disclosures, network } = useSession();
  const { wallet } = useAccount();
  const intents = useIntents();
  const review = useMemo(() => new SpendReview(spend, intents), [wallet]);
  useLayoutEffect(() => {
    void review.quote();
    return () => review.leave();
  }, [review]);
  useLayoutEffect(() => review.spend.repeats?.follow(), [review]);
  const state = review.state.value;
  const { repeats } = review;
  const { action, outflow } = review.spend;
  const confirm = async () => {
    const sent = await review.confirm(state, repeats);
    // No screen lists a rejected payment, so a user who has left would assume that it was sent.
    if (review.isLeft && state !== review.state.peek() && isRejected(review.state.peek()))
      toast(messages.repeats.notSent);
    if (sent === undefined) return;
    // A cancellation pays nothing to anyone.
    const hasOtherParty = action === "pay" ? outflow?.value !== 0n : isLinkAction(action);
    if (action !== undefined && hasOtherParty) disclosures.note(action, "recipient");
    if (action !== undefined)
      for (const who of ["ledger", ...serversOf(network)]) disclosures.note(action, who);
    if (!review.isLeft) onSent(sent.id);
  };
  return {
    state,
    repeats,
    outflow,
    wasConfirmed: review.wasConfirmed,
    outcome: review.outcome,
    confirm: () => void confirm(),
    allowFee: () => void review.allowFee(state),
    quoteAgain: () => void review.quote(),
  };
}

/** Opens a payment's status page. */
export function openStatus(id: string | undefined, returnUrl?: URL): void {
  if (id !== undefined) go(addReturnUrl(statusPath(id), returnUrl), { replace: true });
}

/** Returns the current account as the sender of a payment. */
export function useSpender(): Spender {
  const session = useSession();
  const { id, wallet, payments, isLedgerDevice } = useAccount();
  const device = isLedgerDevice ? ledgerDevice : undefined;
  return { id, wallet, payments, session, device };
}
