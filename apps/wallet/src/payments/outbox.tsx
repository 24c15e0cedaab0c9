import { Section, When } from "@mobilecoin-ts/ui";
import { MaskableMoney } from "../masking/maskable-money.tsx";
import { nameAddress } from "../recipients/name-address.ts";
import { type AccountView, type PagePayment, tokenOf, useAccount, useSession } from "../session/index.ts";
import { amountsOf } from "../session/payments/amounts.ts";
import type { SpendIntent } from "../session/payments/spend-intents.ts";
import { type Status, statusOf } from "../session/payments/status.ts";
import { useUnjournaled } from "../session/payments/use-intents.ts";
import { messages } from "./messages.ts";
import { IntentStatus, PaymentStatus } from "./payment-status.tsx";
import { listUnsynced } from "./recent-payments.ts";
import { usePayee } from "./use-payee.ts";
import "./outbox.css";

type Item = PagePayment | SpendIntent;

const IN_PROGRESS: readonly Status[] = [
  "sending",
  "waiting",
  "pending",
  "delayed",
  "unsigned",
  "canceling",
  "confirmed",
];

/** Lists each spend from the user's confirmation until the history has it, and separately those that have stopped. */
export function Outbox({ view }: { readonly view: AccountView }) {
  const { payments } = useAccount();
  const items = [...new Set([...listUnsynced(view), ...view.outbox, ...useUnjournaled()])];
  const isInProgress = (item: Item) =>
    "status" in item
      ? IN_PROGRESS.includes(
          statusOf(item, payments.attempts.value.get(item.id), view.syncStatus, Date.now()),
        )
      : item.isRunning;
  const stopped = items.filter((item) => !isInProgress(item));
  const renderSection = (title: string, listed: readonly Item[]) =>
    listed.length > 0 && (
      <Section title={title}>
        <ul class="outbox">
          {listed.map((item) => (
            <OutboxItem key={item.id} item={item} />
          ))}
        </ul>
      </Section>
    );
  return (
    <>
      {renderSection(messages.outbox, items.filter(isInProgress))}
      {renderSection(messages.needsAttention, stopped)}
    </>
  );
}

function OutboxItem({ item }: { readonly item: Item }) {
  const { network } = useSession();
  const title = useTitle(item);
  const { tokenId, createdAt } = item;
  const { amount } = "status" in item ? amountsOf(item) : item;
  return (
    <li class="outbox-item">
      <div class="outbox-head">
        <p class="outbox-title">
          <strong>{title}</strong>{" "}
          {createdAt && (
            <span class="outbox-time">
              · <When time={createdAt} />
            </span>
          )}
        </p>
        {amount !== undefined && tokenId !== undefined && (
          <MaskableMoney value={amount} token={tokenOf(network, tokenId)} />
        )}
      </div>
      {"status" in item ? <PaymentStatus payment={item} /> : <IntentStatus intent={item} />}
    </li>
  );
}

function useTitle(item: Item): string {
  const { people, network } = useSession();
  const payee = usePayee(item);
  if ("status" in item && item.recipients.length > 1) return messages.toSeveral(item.recipients.length);
  if (payee === undefined) return messages.purposes[item.purpose ?? "pay"];
  if (payee.isBurn) return messages.burn;
  return messages.to(people.byAddressHash(payee.addressHash)?.name ?? nameAddress(payee.address, network));
}
