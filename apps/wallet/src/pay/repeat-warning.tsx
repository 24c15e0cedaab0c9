import { INTERNALS, readLinkTerms } from "@mobilecoin-ts/sdk/internal/values";
import { Notice } from "@mobilecoin-ts/ui";
import { useEffect, useState } from "preact/hooks";
import { useHiddenAmounts } from "../masking/hidden-amounts.ts";
import { InProgressNotice, type InProgressNoticeProps } from "../payments/in-progress-notice.tsx";
import type { Payee } from "../recipients/payee.ts";
import { tokenOf, useAccount, useOpenAccounts, useSession } from "../session/index.ts";
import { type AccountTotal, describeEarlierPayments } from "./earlier-payment.ts";
import type { Draft } from "./pay-flow.ts";
import { ReturnLink } from "./return-link/return-link.tsx";

type RepeatWarningProps = Pick<InProgressNoticeProps, "order"> & Pick<Draft, "payee" | "returnUrl">;

/** Warns if any account has already paid a request, or if a payment to the same recipient is in progress or recent. */
export function RepeatWarning({ payee, order, returnUrl }: RepeatWarningProps) {
  const { network } = useSession();
  const warning = describeEarlierPayments(useRequestTotals(payee), {
    findToken: (tokenId) => tokenOf(network, tokenId),
    isInvoice: readLinkTerms(payee.code).total !== undefined,
    areAmountsHidden: useHiddenAmounts().areHidden,
    now: Date.now(),
  });
  return (
    <>
      {warning !== undefined && (
        <Notice tone="warning" title={warning.title} action={returnUrl && <ReturnLink url={returnUrl} />}>
          {warning.text}
        </Notice>
      )}
      <InProgressNotice addressHash={payee.addressHash} order={order} />
    </>
  );
}

/** Returns each account's payments to a payee's request as soon as they are read. A request without an id has none. */
function useRequestTotals({ code, asked }: Payee): readonly AccountTotal[] {
  const current = useAccount();
  const accounts = useOpenAccounts();
  const [totals, setTotals] = useState<ReadonlyMap<string, AccountTotal | undefined>>(new Map());
  const syncs = accounts
    .map(({ id, view }) => [id, view.value.blockIndex, view.value.asOf?.getTime()])
    .join();
  useEffect(() => {
    if (asked?.id === undefined) return;
    for (const { id, wallet } of accounts) {
      wallet[INTERNALS].readRequestTotal(code).then(
        (read) => setTotals((known) => new Map(known).set(`${id} ${code}`, read)),
        // The last total stays, and the next sync repeats the read.
        () => {},
      );
    }
  }, [code, syncs]);
  return accounts.flatMap(({ id, name }) => {
    const total = totals.get(`${id} ${code}`);
    return total === undefined ? [] : { ...total, otherAccount: id === current.id ? undefined : name };
  });
}
