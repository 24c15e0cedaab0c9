import { Button, Money, Section, When } from "@mobilecoin-ts/ui";
import { useEffect, useState } from "preact/hooks";
import { useSpender } from "../pay/spend/use-spend-review.ts";
import { type AccountView, type PagePayment, tokenOf, useSession } from "../session/index.ts";
import { amountsOf } from "./amounts.ts";
import { dismissInterrupted, listInterrupted } from "./interrupted.ts";
import { messages } from "./messages.ts";
import { PaymentStatus } from "./payment-status.tsx";
import { usePayee } from "./use-payee.ts";
import "./outbox.css";

/** Lists the payments in progress, and separately those that have stopped. Renders nothing if there are none. */
export function Outbox({ view: { outbox, asOf } }: { readonly view: AccountView }) {
  const { scope, wallet, payments } = useSpender();
  const isInProgress = ({ id, status: { state } }: PagePayment) =>
    ["waiting", "underWay", "unsigned"].includes(state) || payments.attempts.value.get(id)?.isRunning;
  const [found, setFound] = useState<{ readonly scope: string; readonly ids: readonly string[] }>();
  // If the journal cannot be read, the markers remain, and the next sync reads them again.
  const load = () =>
    void listInterrupted(scope, wallet).then(
      (ids) => setFound({ scope, ids }),
      () => {},
    );
  useEffect(load, [scope, asOf, outbox]);
  const interrupted = found?.scope === scope ? found.ids : [];
  const running = outbox.filter(isInProgress);
  const stopped = outbox.filter((payment) => !isInProgress(payment));
  const toItem = (payment: PagePayment) => <OutboxItem key={payment.id} payment={payment} />;
  const dismiss = (id: string) => {
    dismissInterrupted(scope, id);
    load();
  };
  return (
    <>
      {running.length > 0 && (
        <Section title={messages.outbox}>
          <ul class="outbox">{running.map(toItem)}</ul>
        </Section>
      )}
      {stopped.length + interrupted.length > 0 && (
        <Section title={messages.needsAttention}>
          <ul class="outbox">
            {stopped.map(toItem)}
            {interrupted.map((id) => (
              <li key={id} class="outbox-item" data-payment-id={id} data-status="interrupted">
                <strong>{messages.titles.notSent}</strong>
                <p class="quiet">{messages.interrupted}</p>
                <div>
                  <Button onClick={() => dismiss(id)}>{messages.dismiss}</Button>
                </div>
              </li>
            ))}
          </ul>
        </Section>
      )}
    </>
  );
}

function OutboxItem({ payment }: { readonly payment: PagePayment }) {
  const { network, settings } = useSession();
  const title = useTitle(payment);
  const amount = settings.values.value.hidesBalances ? undefined : amountsOf(payment).amount;
  return (
    <li class="outbox-item">
      <div class="outbox-head">
        <p class="outbox-title">
          <strong>{title}</strong>{" "}
          <span class="outbox-time">
            · <When time={payment.createdAt} />
          </span>
        </p>
        {amount !== undefined && <Money value={amount} token={tokenOf(network, payment.tokenId)} />}
      </div>
      <PaymentStatus payment={payment} />
    </li>
  );
}

function useTitle(payment: PagePayment): string {
  const { people } = useSession();
  const payee = usePayee(payment);
  if (payment.recipients.length > 1) return messages.toSeveral(payment.recipients.length);
  if (payee === undefined) return messages.purposes[payment.purpose];
  if (payee.isBurn) return messages.burn;
  return messages.to(
    people.byAddressHash(payee.addressHash)?.name ?? `${payee.code.slice(0, 4)}…${payee.code.slice(-4)}`,
  );
}
