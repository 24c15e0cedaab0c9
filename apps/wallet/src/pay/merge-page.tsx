import { amount as amountText, Button, Money, Notice, number, Page } from "@mobilecoin-ts/ui";
import { messages as transferMessages } from "../errors/transfers/messages.ts";
import { DevicePrompt } from "../ledger-device/device-prompt.tsx";
import { tokenOf, useAccount, useSession } from "../session/index.ts";
import { ConfirmButton, ReviewFacts } from "../spend/review-parts.tsx";
import { type Cost, quoteFee } from "../spend/spend-review.ts";
import { useSpendReview } from "../spend/use-spend-review.ts";
import { completedSteps, hasCompletedPlan, type MergeState } from "./merging.ts";
import { messages } from "./messages.ts";
import "./merge-page.css";

/** The estimated time to build and send one merge. */
const SECONDS_PER_MERGE = 2;
/** The estimated wait for the ledger. Merges are sent in rounds, so most of them share it. */
const WAIT_SECONDS = 6;

export interface MergePageProps {
  readonly amount: bigint;
  readonly cost: Cost;
  readonly back: string;
  readonly onBack?: (() => void) | undefined;
  readonly state: MergeState;
  /** The largest amount payable without merging, if known. */
  readonly maxWithoutMerging: bigint | undefined;
  readonly onMerge: (maxFee: bigint) => Promise<void>;
  /** Returns to the review of the spend that needed the merge. */
  readonly onContinue: () => void;
  readonly onStop: () => void;
}

/** Explains merging before it starts, then shows its progress. */
export function MergePage(props: MergePageProps) {
  const { cost, back, state, onStop, onContinue } = props;
  return (
    <Page title={messages.mergeTitle} back={back} onBack={props.onBack}>
      {state.is === "merging" ? (
        <MergeProgress state={state} onStop={onStop} />
      ) : (
        <div class="stack merge-plan">
          {state.is === "failed" && (
            <Notice tone="failed" title={messages.mergeStopped}>
              <p>{transferMessages.failures[state.reason]}</p>
              <p>{messages.mergeProgress(state.done)}</p>
            </Notice>
          )}
          {state.is === "stopped" && (
            <Notice title={messages.mergeStopped}>{messages.mergeProgress(state.done)}</Notice>
          )}
          {hasCompletedPlan(state, cost.merges) ? (
            <Button kind="main" full onClick={onContinue}>
              {messages.continue}
            </Button>
          ) : (
            <MergeReview key={state} {...props} />
          )}
        </div>
      )}
      <DevicePrompt />
    </Page>
  );
}

/** Reviews the remaining steps at the current fee. */
function MergeReview({ amount, cost, state, maxWithoutMerging, onMerge }: MergePageProps) {
  const { wallet } = useAccount();
  const { tokenId } = cost;
  const token = tokenOf(useSession().network, tokenId);
  const merges = cost.merges - completedSteps(state);
  const review = useSpendReview({
    // Only a review that has accepted its fee leads to this page.
    allowedFee: { value: cost.fee, tokenId },
    quote: () => quoteFee(wallet, tokenId),
    send: (maxFee) => onMerge(maxFee).then(() => undefined),
  });
  const fees = ("cost" in review.state ? review.state.cost : cost).fee * BigInt(merges);
  const seconds = merges * SECONDS_PER_MERGE + WAIT_SECONDS;
  const time =
    seconds < 90 ? messages.seconds(number(seconds)) : messages.minutes(number(Math.ceil(seconds / 60)));
  return (
    <>
      <p>{messages.mergeReason(amountText(amount, token))}</p>
      <ReviewFacts
        review={review}
        facts={[
          { name: messages.mergeSteps, value: number(merges) },
          { name: messages.mergeFees, value: <Money value={fees} token={token} /> },
          { name: messages.mergeTime, value: time },
        ]}
      />
      <div class="stack stack-close">
        <ConfirmButton
          // Merged funds stay in the account, so only the fees count toward the password threshold.
          review={{ ...review, outflow: { value: fees, tokenId } }}
          label={state.is === "idle" ? messages.merge : messages.resumeMerging}
          isClick
        />
        {maxWithoutMerging !== undefined && maxWithoutMerging > 0n && (
          <p class="quiet small">{messages.withoutMerging(amountText(maxWithoutMerging, token))}</p>
        )}
      </div>
    </>
  );
}

function MergeProgress({
  state,
  onStop,
}: {
  state: Extract<MergeState, { is: "merging" }>;
  onStop: () => void;
}) {
  const { done, left, isStopping } = state;
  return (
    <div class="stack">
      <div class="stack stack-close" role="status">
        <strong>{messages.merging(number(done), number(done + left))}</strong>
        <progress class="merge-progress" value={done} max={done + left} />
      </div>
      <p>{messages.mergingAdvice}</p>
      <Button full busy={isStopping} onClick={onStop}>
        {isStopping ? messages.stopping : messages.stop}
      </Button>
    </div>
  );
}
