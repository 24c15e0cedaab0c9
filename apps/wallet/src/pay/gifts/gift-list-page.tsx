import {
  Empty,
  type IconName,
  LinkButton,
  List,
  Notice,
  Page,
  Row,
  RowIcon,
  Section,
  Waiting,
} from "@mobilecoin-ts/ui";
import type { FailureReason } from "../../errors/transfers/failure.ts";
import { messages as transferMessages } from "../../errors/transfers/messages.ts";
import { MaskableMoney } from "../../masking/maskable-money.tsx";
import { type PagePayment, tokenOf, useSession } from "../../session/index.ts";
import { isCanceling } from "../../session/payment-journal.ts";
import type { GiftRecord } from "../../vault/records/gift-records.ts";
import { fundingPath } from "./funding-page.tsx";
import type { ListedGift } from "./gift-list.ts";
import { InterruptedNotice } from "./gift-notices.tsx";
import { messages } from "./messages.ts";
import "./gifts.css";
import "../actions.css";

const isInProgress = (payment: PagePayment) =>
  payment.status.state === "waiting" || payment.status.state === "underWay" || isCanceling(payment);

const ICONS: Readonly<Record<ListedGift["state"], IconName>> = {
  claimable: "gift",
  claimed: "check",
  cancelled: "close",
};

export interface GiftListPageProps {
  /** The gifts, or undefined until the network has been queried. */
  readonly gifts: readonly ListedGift[] | undefined;
  /** The journal's unconfirmed payments that fund gifts. */
  readonly funding: readonly PagePayment[];
  readonly interrupted: readonly GiftRecord[];
  readonly failure: FailureReason | undefined;
  readonly onDismiss: (id: string) => void;
}

/** Lists the account's gifts and their status. */
export function GiftListPage({ gifts, funding, interrupted, failure, onDismiss }: GiftListPageProps) {
  const { network } = useSession();
  const money = (value: bigint, tokenId: bigint) => (
    <MaskableMoney value={value} token={tokenOf(network, tokenId)} />
  );
  const count = funding.length + (gifts?.length ?? 0);
  return (
    <Page title={messages.gifts} back="/pay">
      <p class="quiet">{messages.about}</p>
      <div class="actions">
        <LinkButton kind="main" icon="gift" to="/gifts/new">
          {messages.createGift}
        </LinkButton>
        <LinkButton to="/gifts/take">{messages.claimGift}</LinkButton>
      </div>
      {interrupted.map((gift) => (
        <InterruptedNotice key={gift.id} gift={gift} onDismiss={onDismiss} />
      ))}
      {failure !== undefined && (
        <Notice tone="lagging" title={messages.refreshFailed}>
          {transferMessages.failures[failure]}
        </Notice>
      )}
      {count === 0 && gifts === undefined && failure === undefined && <Waiting />}
      {count === 0 && gifts !== undefined && <Empty>{messages.empty}</Empty>}
      {count > 0 && (
        <Section title={messages.yourGifts}>
          <List>
            {funding.map((payment) => (
              <Row
                key={payment.id}
                to={fundingPath(payment.id)}
                leading={<RowIcon name={isInProgress(payment) ? "clock" : "warning"} />}
                title={payment.detail || messages.gift}
                trailing={money(payment.amount, payment.tokenId)}
                trailingDetail={isInProgress(payment) ? messages.pending : messages.needsAttention}
              />
            ))}
            {gifts?.map((gift) => (
              <Row
                key={gift.number}
                to={`/gifts/${gift.number}`}
                leading={<RowIcon name={ICONS[gift.state]} />}
                title={gift.note || messages.gift}
                detail={gift.isDue ? <span class="gift-overdue">{messages.reminderDue}</span> : undefined}
                trailing={money(gift.value, gift.tokenId)}
                trailingDetail={messages.states[gift.state]}
              />
            ))}
          </List>
        </Section>
      )}
    </Page>
  );
}
