import { Button, Empty, Facts, go, LinkButton, Money, Page, toast, Waiting } from "@mobilecoin-ts/ui";
import { messages } from "../payments/messages.ts";
import { PaymentStatus } from "../payments/payment-status.tsx";
import { usePayee } from "../payments/use-payee.ts";
import { usePayment } from "../payments/use-payment.ts";
import { type PagePayment, tokenOf, useAccount, useSession } from "../session/index.ts";
import { isDismissible } from "../session/payment-journal.ts";
import { amountsOf } from "../session/payments/amounts.ts";
import { useUnjournaled } from "../session/payments/use-intents.ts";
import { PayeeHead } from "./payee-head.tsx";
import { ReturnLink } from "./return-link/return-link.tsx";
import "./status-page.css";

interface StatusPageProps {
  readonly id: string;
  /** The page to link to once the payment is settled. Any earlier, a checkout page would request the payment again. */
  readonly returnUrl?: URL | undefined;
}

/** Shows a payment's details and its status in the journal. It is the last step of sending, and survives a reload. */
export function StatusPage({ id, returnUrl }: StatusPageProps) {
  const { payments } = useAccount();
  const { payment, isMissing } = usePayment(id);
  const isBuilding = useUnjournaled().some((intent) => intent.id === id && intent.isRunning);
  if (payment !== undefined) return <PaymentDetails payment={payment} returnUrl={returnUrl} />;
  if (!isMissing || isBuilding || payments.attempts.value.get(id)?.isRunning) return <Waiting />;
  return (
    <Page title={messages.payment} back="/">
      <Empty action={<LinkButton to="/">{messages.goHome}</LinkButton>}>{messages.notFound}</Empty>
      {returnUrl && <ReturnLink url={returnUrl} />}
    </Page>
  );
}

function PaymentDetails({
  payment,
  returnUrl,
}: {
  readonly payment: PagePayment;
  readonly returnUrl: URL | undefined;
}) {
  const { network, notes } = useSession();
  const { view, payments, isWatched, isLedgerDevice } = useAccount();
  const payee = usePayee(payment);
  const { id, purpose, fee, status, outcome } = payment;
  const token = tokenOf(network, payment.tokenId);
  const note = notes.all.value.get(id) ?? view.value.history.find(({ paymentId }) => paymentId === id)?.note;
  const isSettled = outcome === "paid" || (outcome === "unpaid" && isDismissible(payment));
  const leave = (path: string) => {
    if (isSettled && view.value.outbox.includes(payment))
      void payments.dismiss(id).catch(() => toast(messages.dismissFailed));
    go(path, { replace: true });
  };
  const { amount, received } = amountsOf(payment);
  const money = (value: bigint, tokenId: bigint) => <Money value={value} token={tokenOf(network, tokenId)} />;
  return (
    <Page title={payee?.isBurn ? messages.burn : messages.purposes[purpose]}>
      <div class="status-page">
        {amount !== undefined && <Money value={amount} token={token} size="balance" />}
        {payee !== undefined && <PayeeHead payee={payee} />}
        <Facts
          facts={[
            received && { name: messages.youReceive, value: money(received.value, received.tokenId) },
            fee === undefined || status.state === "void"
              ? undefined
              : { name: messages.fee, value: money(fee, (received ?? payment).tokenId) },
            note === undefined ? undefined : { name: messages.note, value: note },
          ]}
        />
      </div>
      <PaymentStatus payment={payment} isReviewed />
      {status.state !== "prepared" && (
        <div class="stack stack-close">
          {isSettled && returnUrl && <ReturnLink url={returnUrl} isMain />}
          <Button kind={isSettled && !returnUrl ? "main" : "plain"} full onClick={() => leave("/")}>
            {messages.done}
          </Button>
          {isSettled && !returnUrl && purpose === "pay" && (isLedgerDevice || !isWatched) && (
            <Button kind="quiet" full onClick={() => leave("/pay")}>
              {messages.sendAnother}
            </Button>
          )}
        </div>
      )}
    </Page>
  );
}
