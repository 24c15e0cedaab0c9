import type { Amount } from "@mobilecoin-ts/sdk/worker";
import { LinkButton, Notice } from "@mobilecoin-ts/ui";
import { useMaskableAmount } from "../masking/hidden-amounts.ts";
import { type PagePayment, tokenOf, useAccount, useSession } from "../session/index.ts";
import { isDismissible } from "../session/payment-journal.ts";
import type { SpendIntent } from "../session/payments/spend-intents.ts";
import { statusPath } from "../session/payments/status-path.ts";
import { useUnjournaled } from "../session/payments/use-intents.ts";
import { messages } from "./messages.ts";
import { isRepeatedInHistory, listRepeated } from "./recent-payments.ts";
import { usePayee } from "./use-payee.ts";

export interface InProgressNoticeProps {
  /** The recipient's short address hash, in hex. */
  readonly addressHash: string;
  /** The payment under review, if any. */
  readonly order?: (Amount & { readonly id?: string }) | undefined;
}

/** Warns about the open and just confirmed payments to a recipient, so that the user does not pay twice. */
export function InProgressNotice({ addressHash, order }: InProgressNoticeProps) {
  const { network } = useSession();
  const amount = useMaskableAmount();
  const view = useAccount().view.value;
  const earlier = new Set([
    ...useUnjournaled().filter(({ id, isRunning }) => isRunning && id !== order?.id),
    ...view.outbox.filter((payment) => !isDismissible(payment)),
    ...listRepeated(view, order, Date.now()),
  ]);
  return (
    <>
      {[...earlier].map((payment) => (
        <EarlierPayment key={payment.id} payment={payment} addressHash={addressHash} />
      ))}
      {order !== undefined && isRepeatedInHistory(view, addressHash, order, Date.now()) && (
        <Notice tone="lagging" title={messages.justPaid}>
          {messages.justPaidText(amount(order.value, tokenOf(network, order.tokenId)))}
        </Notice>
      )}
    </>
  );
}

function EarlierPayment({
  payment,
  addressHash,
}: InProgressNoticeProps & { readonly payment: PagePayment | SpendIntent }) {
  const { network } = useSession();
  const amount = useMaskableAmount();
  if (usePayee(payment)?.addressHash !== addressHash) return null;
  if (payment.amount === undefined || payment.tokenId === undefined) return null;
  const state = "status" in payment ? payment.status.state : undefined;
  const value = amount(payment.amount, tokenOf(network, payment.tokenId));
  return (
    <Notice
      tone="lagging"
      title={state === "paid" ? messages.justPaid : messages.earlierPayment}
      action={state && <LinkButton to={statusPath(payment.id)}>{messages.viewPayment}</LinkButton>}
    >
      {state === "paid" ? messages.justPaidText(value) : messages.earlierPaymentText(value)}
    </Notice>
  );
}
