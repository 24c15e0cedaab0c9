import type { Quote } from "@mobilecoin-ts/sdk";
import { amount as amountText, Button, Facts, Money, Notice, number, Page } from "@mobilecoin-ts/ui";
import { DevicePrompt } from "../ledger-device/device-prompt.tsx";
import { tokenOf, useSession } from "../session/index.ts";
import { completedSteps, hasCompletedPlan, type MergeState } from "./merging.ts";
import { messages } from "./messages.ts";
import { usePasswordGate } from "./password-gate.tsx";
import "./merge-page.css";

/** The estimated time for one merge payment, from building it to its inclusion in the ledger. */
const SECONDS_PER_STEP = 8;

export interface MergePageProps {
  readonly quote: Quote;
  readonly back: string;
  readonly state: MergeState;
  /** The largest amount payable without merging, if known. */
  readonly maxWithoutMerging: bigint | undefined;
  readonly onMerge: () => void;
  readonly onStop: () => void;
}

/** Explains merging before it starts, then shows its progress. */
export function MergePage({ quote, back, state, maxWithoutMerging, onMerge, onStop }: MergePageProps) {
  const { network } = useSession();
  const { fee, amount, tokenId } = quote;
  const isComplete = hasCompletedPlan(state, quote.merges);
  const merges = Math.max(quote.merges - completedSteps(state), 1);
  const token = tokenOf(network, tokenId);
  // Merged funds stay in the account, so only the fees count toward the password threshold.
  const fees = fee * BigInt(merges);
  const gate = usePasswordGate(fees, token, onMerge);
  const seconds = merges * SECONDS_PER_STEP;
  return (
    <Page title={messages.mergeTitle} back={back}>
      {state.is === "merging" ? (
        <MergeProgress state={state} onStop={onStop} />
      ) : (
        <div class="stack merge-plan">
          {!isComplete && (
            <>
              <p>{messages.mergeReason(amountText(amount, token))}</p>
              <Facts
                facts={[
                  { name: messages.mergeSteps, value: number(merges) },
                  { name: messages.mergeFees, value: <Money value={fees} token={token} /> },
                  {
                    name: messages.mergeTime,
                    value:
                      seconds < 90
                        ? messages.seconds(number(seconds))
                        : messages.minutes(number(Math.ceil(seconds / 60))),
                  },
                ]}
              />
            </>
          )}
          {state.is === "failed" && (
            <Notice tone="failed" title={messages.mergeStopped}>
              <p>{messages.failures[state.reason]}</p>
              <p>{messages.mergeProgress(state.done)}</p>
            </Notice>
          )}
          {state.is === "stopped" && (
            <Notice title={messages.mergeStopped}>{messages.mergeProgress(state.done)}</Notice>
          )}
          <div class="stack stack-close">
            <Button kind="main" full onClick={gate.confirm}>
              {state.is === "idle" ? messages.merge : isComplete ? messages.continue : messages.resumeMerging}
            </Button>
            {maxWithoutMerging !== undefined && maxWithoutMerging > 0n && (
              <p class="quiet small">{messages.withoutMerging(amountText(maxWithoutMerging, token))}</p>
            )}
          </div>
        </div>
      )}
      <DevicePrompt />
      {gate.prompt}
    </Page>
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
