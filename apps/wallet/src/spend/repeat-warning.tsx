import { LinkButton, Notice } from "@mobilecoin-ts/ui";
import type { ComponentChildren } from "preact";
import { useHiddenAmounts, useMaskableAmount } from "../masking/hidden-amounts.ts";
import { tokenOf, useSession } from "../session/index.ts";
import { statusPath } from "../session/payments/status-path.ts";
import { describeRepeats, type WordingOptions } from "./describe-repeats.ts";
import { messages } from "./messages.ts";
import type { AccountRepeat } from "./repeat-list.ts";
import { reveal } from "./review-parts.tsx";
import { isRejected, type ReviewState } from "./spend-review.ts";

export interface RepeatWarningProps {
  readonly repeats: readonly AccountRepeat[];
  /** The state of the review, if the page is one. */
  readonly state?: ReviewState;
  readonly to?: WordingOptions["to"];
  /** The action for a request that has been paid. */
  readonly requestAction?: ComponentChildren;
}

/** Warns about the earlier payments that a new one may repeat, and says so if one of them has stopped a confirmation. */
export function RepeatWarning({ repeats, state, to, requestAction }: RepeatWarningProps) {
  const { network, account, accounts } = useSession();
  const format = useMaskableAmount();
  const { areHidden } = useHiddenAmounts();
  const others = accounts.value.filter(({ id }) => id !== account.value.id);
  const notices = describeRepeats(
    repeats.map((repeat) => ({
      ...repeat,
      otherAccount: others.find(({ id }) => id === repeat.accountId)?.name,
    })),
    {
      to,
      formatAmount: ({ value, tokenId }) => format(value, tokenOf(network, tokenId)),
      areAmountsHidden: areHidden,
      now: Date.now(),
    },
  );
  const wasRejected = isRejected(state);
  if (state?.is === "sending" || (notices.length === 0 && !wasRejected)) return null;
  // Confirming approves these repeats, so each change brings them into view.
  const shown = `${wasRejected} ${repeats.map(({ id }) => id)}`;
  return (
    <div class="stack stack-close" key={shown} ref={state?.is === "ready" ? reveal : null}>
      {wasRejected && <Notice tone="failed" title={messages.repeats.notSent} />}
      {notices.map(({ kind, title, text, paymentId }) => {
        const link = paymentId && (
          <LinkButton to={statusPath(paymentId)}>{messages.repeats.viewPayment}</LinkButton>
        );
        return (
          <Notice
            key={kind}
            tone={kind === "request" ? "warning" : "lagging"}
            title={title}
            action={kind === "request" ? requestAction : link}
          >
            {text}
          </Notice>
        );
      })}
    </div>
  );
}
