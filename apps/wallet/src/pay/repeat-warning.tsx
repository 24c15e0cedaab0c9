import type { RequestTotal } from "@mobilecoin-ts/sdk/internal";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import { Notice } from "@mobilecoin-ts/ui";
import { useEffect, useState } from "preact/hooks";
import { useHiddenAmounts } from "../masking/hidden-amounts.ts";
import { InProgressNotice, type InProgressNoticeProps } from "../payments/in-progress-notice.tsx";
import type { Payee } from "../recipients/payee.ts";
import { tokenOf, useAccount, useSession } from "../session/index.ts";
import { describeEarlierPayments } from "./earlier-payment.ts";

/** Warns if a payment request has already been paid, or if a payment to the same recipient is in progress or recent. */
export function RepeatWarning({
  payee,
  order,
}: Pick<InProgressNoticeProps, "order"> & { readonly payee: Payee }) {
  const { network } = useSession();
  const { areHidden } = useHiddenAmounts();
  const total = useRequestTotal(payee);
  const warning = total && describeEarlierPayments(total, (tokenId) => tokenOf(network, tokenId), areHidden);
  return (
    <>
      {warning !== undefined && (
        <Notice tone="warning" title={warning.title}>
          {warning.text}
        </Notice>
      )}
      <InProgressNotice addressHash={payee.addressHash} order={order} />
    </>
  );
}

/** Returns the total that the account has paid to a payee's request, or undefined while it loads or if there is no id. */
function useRequestTotal({ code, asked }: Payee): RequestTotal | undefined {
  const { wallet, view } = useAccount();
  const { balances, asOf } = view.value;
  const [total, setTotal] = useState<RequestTotal>();
  useEffect(() => setTotal(undefined), [wallet, code]);
  useEffect(() => {
    if (asked?.id === undefined) return;
    let isCurrent = true;
    wallet[INTERNALS].readRequestTotal(code).then(
      (read) => isCurrent && setTotal(read),
      // The last total stays, and the next sync repeats the read.
      () => {},
    );
    return () => {
      isCurrent = false;
    };
  }, [wallet, code, balances, asOf]);
  return total;
}
