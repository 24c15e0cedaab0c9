import type { Amount } from "@mobilecoin-ts/sdk/worker";
import { closeOnBack } from "@mobilecoin-ts/ui";
import { useEffect, useLayoutEffect, useMemo, useState } from "preact/hooks";
import { ledgerDevice } from "../device-access/this-browser.ts";
import { serversOf } from "../recipients/servers.ts";
import { useAccount, useSession } from "../session/index.ts";
import type { Cost } from "../spend/spend-review.ts";
import { useFunds } from "./amount/use-amount-form.ts";
import { MergePage } from "./merge-page.tsx";
import { Merging } from "./merging.ts";

export interface MergeForProps {
  readonly amount: bigint;
  readonly cost: Cost;
  readonly back: string;
  readonly onBack: () => void;
  readonly onMerged: () => void;
}

/** Merges the account's outputs until an amount can be paid. Leaving the page sends no further step. */
export function MergeFor({ amount, cost, back, onBack, onMerged }: MergeForProps) {
  const { wallet, isLedgerDevice } = useAccount();
  const { disclosures, network } = useSession();
  // Progress is counted against the quote, so a new quote starts a new merge.
  const merging = useMemo(() => new Merging(wallet, isLedgerDevice ? ledgerDevice : undefined), [cost]);
  const { tokenId, outputs } = cost;
  const { limits, areHidden } = useFunds("payment", tokenId);
  useEffect(() => () => merging.stop(), [merging]);
  const merge = async (maxFee: bigint) => {
    for (const who of ["ledger", ...serversOf(network)]) disclosures.note("merge", who);
    await merging.run({
      amount,
      tokenId,
      maxFee,
      maxSteps: cost.merges,
      ...(outputs !== undefined && { outputs }),
    });
    if (merging.state.value.is === "merged") onMerged();
  };
  return (
    <MergePage
      amount={amount}
      cost={cost}
      back={back}
      onBack={onBack}
      maxWithoutMerging={areHidden || outputs !== undefined ? undefined : limits.atOnce}
      state={merging.state.value}
      onMerge={merge}
      onContinue={onMerged}
      onStop={() => merging.stop()}
    />
  );
}

/** Renders a merge page that has no route of its own, so that the browser's Back button closes it like a sheet. */
function MergeOverlay(props: MergeForProps) {
  useLayoutEffect(() => closeOnBack(props.onBack), []);
  return <MergeFor {...props} />;
}

/**
 * Leads a form through its review sheet and, if the spend needs it, the merge page, which replaces the form. Going back
 * from either returns to the form. The order is fixed when the review opens, so a new balance or price cannot change it.
 *
 * @param back the form's own route
 */
export function useOrder<Order extends Amount>(back: string) {
  const [order, setOrder] = useState<Order>();
  const [cost, setCost] = useState<Cost>();
  const onClose = () => {
    setOrder(undefined);
    setCost(undefined);
  };
  const mergePage = order && cost && (
    <MergeOverlay
      amount={order.value}
      cost={cost}
      back={back}
      onBack={onClose}
      onMerged={() => setCost(undefined)}
    />
  );
  return { order, review: setOrder, mergePage, sheet: { onClose, onInPieces: setCost } };
}
