import type { Quote } from "@mobilecoin-ts/sdk";
import { amount as amountText, Button, Facts, Money, Notice, number, Page } from "@mobilecoin-ts/ui";
import { tokenOf, useSession } from "../session/index.ts";
import type { MergeState } from "./merging.ts";
import { words } from "./words.ts";
import "./merge-page.css";

/** The estimated time for one merge payment, from building it to its inclusion in the ledger. */
const SECONDS_A_STEP = 8;

export interface MergePageProps {
  readonly quote: Quote;
  readonly back: string;
  readonly state: MergeState;
  /** The largest amount payable without merging, if known. */
  readonly atOnce: bigint | undefined;
  readonly onMerge: () => void;
  readonly onStop: () => void;
}

/** Explains merging before it starts, then shows its progress. */
export function MergePage({ quote, back, state, atOnce, onMerge, onStop }: MergePageProps) {
  const { network } = useSession();
  const { merges, fee, amount, tokenId } = quote;
  const token = tokenOf(network, tokenId);
  const seconds = merges * SECONDS_A_STEP;
  return (
    <Page title={words.pieces} back={back}>
      {state.is === "merging" ? (
        <Merging state={state} onStop={onStop} />
      ) : (
        <>
          <p>{words.piecesWhy(amountText(amount, token))}</p>
          <Facts
            facts={[
              { name: words.steps, value: words.stepsOf(number(merges)) },
              { name: words.cost, value: <Money value={fee * BigInt(merges)} token={token} /> },
              {
                name: words.takes,
                value:
                  seconds < 90
                    ? words.seconds(number(seconds))
                    : words.minutes(number(Math.ceil(seconds / 60))),
              },
            ]}
          />
          {state.is === "failed" && (
            <Notice tone="failed" title={words.stopped}>
              {words.stoppedAdvice(number(state.done))} {words.failures[state.reason]}
            </Notice>
          )}
          {state.is === "stopped" && (
            <Notice title={words.stopped}>{words.stoppedAdvice(number(state.done))}</Notice>
          )}
          <div class="stack stack-close">
            <Button kind="main" full onClick={onMerge}>
              {state.is === "idle" ? words.merge : words.goOn}
            </Button>
            {atOnce !== undefined && atOnce > 0n && (
              <p class="quiet small">{words.atOnce(amountText(atOnce, token))}</p>
            )}
          </div>
        </>
      )}
    </Page>
  );
}

function Merging({ state, onStop }: { state: Extract<MergeState, { is: "merging" }>; onStop: () => void }) {
  const { done, left, isStopping } = state;
  return (
    <div class="stack">
      <div class="stack stack-close" role="status">
        <strong>{words.merging(number(done), number(done + left))}</strong>
        <progress class="merge-progress" value={done} max={done + left} />
      </div>
      <p>{words.mergingAdvice}</p>
      <Button full busy={isStopping} onClick={onStop}>
        {isStopping ? words.stopping : words.stop}
      </Button>
    </div>
  );
}
