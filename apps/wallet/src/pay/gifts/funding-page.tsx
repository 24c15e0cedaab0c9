import { Notice, Page, redirect, Waiting } from "@mobilecoin-ts/ui";
import { useEffect, useState } from "preact/hooks";
import { type FailureReason, failureReasonOf } from "../../errors/transfers/failure.ts";
import { messages as transferMessages } from "../../errors/transfers/messages.ts";
import { MaskableMoney } from "../../masking/maskable-money.tsx";
import { PaymentStatus } from "../../payments/payment-status.tsx";
import { usePayment } from "../../payments/use-payment.ts";
import { tokenOf, useAccount, useSession } from "../../session/index.ts";
import type { GiftList } from "./gift-list.ts";
import { messages } from "./messages.ts";

/** Returns the route of the page that shows the status of a gift's funding payment. */
export function fundingPath(id: string): string {
  return `/gifts/funding/${encodeURIComponent(id)}`;
}

/** Shows the status of the payment that funds a gift, and opens the gift once the payment is confirmed. */
export function FundingPage({
  list,
  id,
}: {
  readonly list: Pick<GiftList, "numberOf">;
  readonly id: string;
}) {
  const { network } = useSession();
  const { asOf } = useAccount().view.value;
  const { payment } = usePayment(id);
  const [failure, setFailure] = useState<FailureReason>();
  useEffect(() => {
    if (payment === undefined) return;
    let isCurrent = true;
    list.numberOf(payment).then(
      (number) => isCurrent && number !== undefined && redirect(`/gifts/${number}`),
      (error: unknown) => isCurrent && setFailure(failureReasonOf(error)),
    );
    return () => {
      isCurrent = false;
    };
    // Another tab can confirm the payment before this one has synced the gift.
  }, [payment?.status.state, asOf]);
  return (
    <Page title={payment?.detail || messages.gift} back="/gifts">
      {payment === undefined ? (
        <Waiting shape="balance" />
      ) : (
        <>
          <MaskableMoney value={payment.amount} token={tokenOf(network, payment.tokenId)} size="balance" />
          <PaymentStatus payment={payment} />
        </>
      )}
      {failure !== undefined && (
        <Notice tone="lagging" title={messages.loadingLink}>
          {transferMessages.failures[failure]}
        </Notice>
      )}
    </Page>
  );
}
