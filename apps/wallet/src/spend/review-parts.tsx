import { estimateFee, isUnusualFee } from "@mobilecoin-ts/sdk/internal/values";
import type { Amount } from "@mobilecoin-ts/sdk/worker";
import { Button, type Fact, Facts, HoldButton, Money, Notice } from "@mobilecoin-ts/ui";
import { messages as transferMessages } from "../errors/transfers/messages.ts";
import { tokenOf, useAccount, useSession } from "../session/index.ts";
import { useAccountFact } from "./account-fact.tsx";
import { messages } from "./messages.ts";
import { usePasswordGate } from "./password-gate.tsx";
import type { ShownReview } from "./use-spend-review.ts";

export interface ReviewFactsProps {
  readonly review: ShownReview;
  /** The amount that the account pays in addition to the fee. It adds the total and the remaining balance. */
  readonly pays?: (Amount & { readonly isToSelf?: boolean }) | undefined;
  /** The amount from which the fee is deducted. It adds what the account receives. */
  readonly receives?: Amount | undefined;
  readonly facts?: readonly (Fact | undefined)[] | undefined;
  /** The title of the notice that reports a failure. */
  readonly failed?: string | undefined;
  /** Whether to omit the account, because the page names it elsewhere. */
  readonly hidesAccount?: boolean | undefined;
}

/** Scrolls a notice into view when it appears. Pass it as the element's `ref`. */
export function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: "center" });
}

/** Shows a review's fee and the amounts that depend on it, or else an unusual fee or the reason that the spend failed. */
export function ReviewFacts({
  review: { state, allowFee },
  pays,
  receives,
  facts = [],
  failed,
  hidesAccount,
}: ReviewFactsProps) {
  const { network, settings } = useSession();
  const { balances } = useAccount().view.value;
  const account = useAccountFact();
  if (state.is === "unusualFee") return <UnusualFee fee={state.fee} onAllow={allowFee} />;
  if (state.is === "failed" || state.is === "inPieces") {
    return (
      <Notice tone="failed" title={failed ?? messages.cannotPrepare}>
        {transferMessages.failures[state.is === "failed" ? state.reason : state.is]}
      </Notice>
    );
  }
  const money = (withFee: (fee: bigint) => bigint) => {
    if (state.is === "quoting") return <span class="quiet">…</span>;
    const value = withFee(state.cost.fee);
    return <Money value={value > 0n ? value : 0n} token={tokenOf(network, state.cost.tokenId)} />;
  };
  const balance = pays && !settings.values.value.hidesBalances ? balances.get(pays.tokenId) : undefined;
  return (
    <Facts
      facts={[
        hidesAccount ? undefined : account,
        { name: messages.fee, value: money((fee) => fee) },
        pays && { name: messages.total, value: <strong>{money((fee) => pays.value + fee)}</strong> },
        pays &&
          balance && {
            name: messages.remaining,
            value: money((fee) => balance.total - fee - (pays.isToSelf ? 0n : pays.value)),
          },
        receives && {
          name: messages.youReceive,
          value: <strong>{money((fee) => receives.value - fee)}</strong>,
        },
        ...facts,
      ]}
    />
  );
}

/** Shows an unusual fee next to the usual one. Its button is apart from the main one, so that a double tap cannot pay the fee. */
function UnusualFee({ fee, onAllow }: { readonly fee: Amount; readonly onAllow: () => void }) {
  const token = tokenOf(useSession().network, fee.tokenId);
  const text = messages.unusualFee;
  return (
    <div class="stack" ref={reveal}>
      <Facts
        facts={[
          {
            name: messages.fee,
            value: (
              <strong>
                <Money value={fee.value} token={token} />
              </strong>
            ),
          },
          { name: text.usual, value: <Money value={estimateFee(fee.tokenId)} token={token} /> },
        ]}
      />
      <Notice tone="warning" title={text.title} action={<Button onClick={onAllow}>{text.allow}</Button>}>
        {text.advice}
      </Notice>
    </div>
  );
}

export interface ConfirmButtonProps {
  readonly review: ShownReview;
  readonly label: string;
  /** The text after the hold, for an action that sends nothing. */
  readonly busyLabel?: string;
  /** Whether a click is enough, because the funds stay in the account or another device must approve the spend. */
  readonly isClick?: boolean | undefined;
  readonly kind?: "main" | "danger";
}

/** Renders the button that confirms a review, behind the password threshold. After a failure, it repeats the review. */
export function ConfirmButton({
  review,
  label,
  busyLabel = messages.sending,
  isClick,
  kind = "main",
}: ConfirmButtonProps) {
  const { state, outflow } = review;
  const token = tokenOf(useSession().network, outflow?.tokenId ?? 0n);
  // An unusual fee can be far above the amount, so it counts toward the threshold.
  const fee = state.is === "ready" && state.cost.tokenId === token.id ? state.cost.fee : 0n;
  const counted = (outflow?.value ?? 0n) + (isUnusualFee(fee, token.id) ? fee : 0n);
  const gate = usePasswordGate(counted, token, review.confirm);
  if (state.is === "failed" || state.is === "inPieces" || state.is === "unusualFee") {
    return (
      <Button full onClick={review.quoteAgain}>
        {messages.tryAgain}
      </Button>
    );
  }
  const confirm = outflow === undefined ? review.confirm : gate.confirm;
  const shared = { kind, busy: state.is === "sending", disabled: state.is === "quoting" };
  return (
    <>
      {isClick ? (
        <Button {...shared} full onClick={confirm}>
          {label}
        </Button>
      ) : (
        <HoldButton {...shared} onConfirm={confirm}>
          {shared.busy ? busyLabel : label}
        </HoldButton>
      )}
      {gate.prompt}
    </>
  );
}
