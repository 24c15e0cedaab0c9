import { useEffect, useMemo } from "preact/hooks";
import { ledgerDevice } from "../device-access/this-browser.ts";
import { serversOf } from "../recipients/servers.ts";
import { useAccount, useSession } from "../session/index.ts";
import type { Cost } from "../spend/spend-review.ts";
import { useMaxSpendable } from "./amount/balance-check.ts";
import { MergePage } from "./merge-page.tsx";
import { Merging } from "./merging.ts";

export interface MergeForProps {
  readonly amount: bigint;
  readonly cost: Cost;
  readonly back: string;
  readonly onBack?: () => void;
  /** The maximum number of outputs that may hold the amount. Defaults to the most that one payment can spend. */
  readonly outputs?: number | undefined;
  readonly onMerged: () => void;
}

/** Merges the account's outputs until an amount can be paid. Leaving the page stops merging after the current step. */
export function MergeFor({ amount, cost, back, onBack, outputs, onMerged }: MergeForProps) {
  const { wallet, isLedgerDevice } = useAccount();
  const { disclosures, network } = useSession();
  // Progress is counted against the quote, so a new quote starts a new merge.
  const merging = useMemo(() => new Merging(wallet, isLedgerDevice ? ledgerDevice : undefined), [cost]);
  const { tokenId } = cost;
  const max = useMaxSpendable(tokenId);
  useEffect(() => () => merging.stop(), [merging]);
  const merge = async (maxFee: bigint) => {
    for (const who of ["ledger", ...serversOf(network)]) disclosures.note("merge", who);
    await merging.run({
      amount,
      tokenId,
      maxFee,
      maxSteps: cost.merges,
      ...(outputs === undefined ? {} : { outputs }),
    });
    if (merging.state.value.is === "merged") onMerged();
  };
  return (
    <MergePage
      amount={amount}
      cost={cost}
      back={back}
      onBack={onBack}
      maxWithoutMerging={outputs === undefined ? max?.atOnce : undefined}
      state={merging.state.value}
      onMerge={merge}
      onContinue={onMerged}
      onStop={() => merging.stop()}
    />
  );
}
