import { Button, Empty, Facts, go, LinkButton, Money, Page, toast, Waiting } from "@mobilecoin-ts/ui";
import { MaskableMoney } from "../masking/maskable-money.tsx";
import { messages } from "../payments/messages.ts";
import { IntentStatus, PaymentStatus } from "../payments/payment-status.tsx";
import { useCancellation } from "../payments/use-cancellation.ts";
import { usePayee } from "../payments/use-payee.ts";
import { usePayment } from "../payments/use-payment.ts";
import { type PagePayment, tokenOf, useAccount, useSession } from "../session/index.ts";
import { isDismissible } from "../session/payment-journal.ts";
import { amountsOf } from "../session/payments/amounts.ts";
import type { SpendIntent } from "../session/payments/spend-intents.ts";
import { useUnjournaled } from "../session/payments/use-intents.ts";
import { useAccountFact } from "../spend/account-fact.tsx";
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
  const intent = useUnjournaled().find((unjournaled) => unjournaled.id === id);
  if (payment !== undefined) return <PaymentDetails payment={payment} returnUrl={returnUrl} />;
  if (!isMissing || intent?.isRunning || payments.attempts.value.get(id)?.isRunning) return <Waiting />;
  return (
    <Page title={messages.payment} back="/">
      {intent === undefined ? (
        <Empty action={<LinkButton to="/">{messages.goHome}</LinkButton>}>{messages.notFound}</Empty>
      ) : (
        <StoppedPayment intent={intent} />
      )}
      {returnUrl && <ReturnLink url={returnUrl} />}
    </Page>
  );
}

/** Shows a confirmed payment that the journal does not have, as after a reload while it was being built. */
function StoppedPayment({ intent }: { readonly intent: SpendIntent }) {
  const { network } = useSession();
  const payee = usePayee(intent);
  const account = useAccountFact();
  const { amount, tokenId } = intent;
  return (
    <>
      {amount !== undefined && tokenId !== undefined && (
        <div class="status-page">
          <MaskableMoney value={amount} token={tokenOf(network, tokenId)} size="balance" />
          {payee !== undefined && <PayeeHead payee={payee} />}
          {account && <Facts facts={[account]} />}
        </div>
      )}
      <IntentStatus intent={intent} onDismiss={() => go("/", { replace: true })} />
    </>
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
  const cancellation = useCancellation(payment);
  const account = useAccountFact();
  // In these states, the page is the review from which the user sends the payment.
  const Amount = status.state === "prepared" || status.state === "refused" ? Money : MaskableMoney;
  const money = (value: bigint, tokenId: bigint) => (
    <Amount value={value} token={tokenOf(network, tokenId)} />
  );
  return (
    <Page title={payee?.isBurn ? messages.burn : messages.purposes[purpose]}>
      <div class="status-page">
        {amount !== undefined && <Amount value={amount} token={token} size="balance" />}
        {payee !== undefined && <PayeeHead payee={payee} />}
        <Facts
          facts={[
            account,
            received && { name: messages.youReceive, value: money(received.value, received.tokenId) },
            fee === undefined || status.state === "void" || payment.isCancelled
              ? undefined
              : { name: messages.fee, value: money(fee, (received ?? payment).tokenId) },
            cancellation?.fee === undefined
              ? undefined
              : { name: messages.cancellationFee, value: money(cancellation.fee, cancellation.tokenId) },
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
