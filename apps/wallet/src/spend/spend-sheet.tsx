import type { Amount } from "@mobilecoin-ts/sdk/worker";
import { Money, Sheet } from "@mobilecoin-ts/ui";
import type { ComponentChildren } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { DevicePrompt } from "../ledger-device/device-prompt.tsx";
import { isLinkAction, type LinkAction } from "../privacy/knowledge.ts";
import { tokenOf, useAccount, useSession } from "../session/index.ts";
import { PrivacySection } from "./privacy-section.tsx";
import { RepeatWarning } from "./repeat-warning.tsx";
import {
  ConfirmButton,
  type ConfirmButtonProps,
  ReviewFacts,
  type ReviewFactsProps,
} from "./review-parts.tsx";
import type { Cost, Spend } from "./spend-review.ts";
import { useSpendReview } from "./use-spend-review.ts";

export interface SpendSheetProps extends Omit<ReviewFactsProps & ConfirmButtonProps, "review"> {
  readonly spend: Spend;
  readonly title: string;
  /** The amount to show at the top. */
  readonly amount?: Amount;
  /** The label above `amount`, for a review that shows two amounts. */
  readonly amountLabel?: string;
  /** The action that the privacy section describes. Defaults to the spend's action, if it concerns a gift or an offer. */
  readonly linkAction?: LinkAction;
  readonly children?: ComponentChildren;
  readonly onClose: () => void;
  /** See `useSpendReview`. */
  readonly onSent?: (id: string | undefined) => void;
  /** Called if funds must be merged first. */
  readonly onInPieces?: (cost: Cost) => void;
}

/** Renders a sheet in which the user reviews and confirms a spend. */
export function SpendSheet(props: SpendSheetProps) {
  const { spend, title, amount, amountLabel, linkAction, children, onClose, onSent, onInPieces, ...parts } =
    props;
  const { network } = useSession();
  const { isLedgerDevice } = useAccount();
  const review = useSpendReview(spend, onSent);
  const { state } = review;
  const action = linkAction ?? spend.action;
  useLayoutEffect(() => {
    if (state.is === "inPieces") onInPieces?.(state.cost);
  }, [state]);
  return (
    <Sheet
      open
      title={title}
      onClose={() => state.is !== "sending" && onClose()}
      actions={<ConfirmButton {...parts} review={review} />}
    >
      {amount && (
        <div>
          {amountLabel !== undefined && <p class="quiet">{amountLabel}</p>}
          <Money value={amount.value} token={tokenOf(network, amount.tokenId)} size="balance" />
        </div>
      )}
      <RepeatWarning
        repeats={review.repeats}
        state={state}
        to={spend.action === "createGift" ? "gift" : undefined}
      />
      <ReviewFacts {...parts} review={review} />
      {children}
      {isLinkAction(action) && <PrivacySection action={action} />}
      {isLedgerDevice && <DevicePrompt />}
    </Sheet>
  );
}
