import { Notice } from "@mobilecoin-ts/ui";
import { InProgressNotice, type InProgressNoticeProps } from "../payments/in-progress-notice.tsx";
import { tokenOf, useSession, useWholeHistory } from "../session/index.ts";
import { describeEarlierPayment, earlierPaymentOf } from "./earlier-payment.ts";
import { messages } from "./messages.ts";
import type { Payee } from "./payee.ts";

/** Warns if a payment request has already been paid, or if a payment to the same recipient is in progress or recent. */
export function RepeatWarning({
  payee,
  order,
}: Pick<InProgressNoticeProps, "order"> & { readonly payee: Payee }) {
  const { network } = useSession();
  const { history } = useWholeHistory(payee.asked?.id !== undefined);
  const earlier = earlierPaymentOf(payee, history);
  return (
    <>
      {earlier !== undefined && (
        <Notice tone="warning" title={messages.alreadyPaid}>
          {describeEarlierPayment(earlier, tokenOf(network, earlier.tokenId))}
        </Notice>
      )}
      <InProgressNotice addressHash={payee.addressHash} order={order} />
    </>
  );
}
