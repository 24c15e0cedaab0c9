import {
  amount as amountText,
  Empty,
  Icon,
  LinkButton,
  List,
  Notice,
  Page,
  Row,
  Waiting,
} from "@mobilecoin-ts/ui";
import { tokenOf, useSession } from "../../session/index.ts";
import type { FailureReason } from "../failure.ts";
import { words as payWords } from "../words.ts";
import type { ShelfGift } from "./gift-shelf.ts";
import type { KeptGift } from "./kept-gifts.ts";
import { words } from "./words.ts";
import "./gifts.css";
import "../actions.css";

export interface GiftListPageProps {
  /** The gifts, or undefined until the network has been queried. */
  readonly gifts: readonly ShelfGift[] | undefined;
  readonly making: readonly KeptGift[];
  readonly failure: FailureReason | undefined;
}

/** Lists the account's gifts and their status. */
export function GiftListPage({ gifts, making, failure }: GiftListPageProps) {
  const { network } = useSession();
  const money = ({ value, tokenId }: { readonly value: bigint; readonly tokenId: bigint }) =>
    amountText(value, tokenOf(network, tokenId));
  return (
    <Page title={words.gifts} back="/pay">
      <p>{words.about}</p>
      <div class="actions">
        <LinkButton kind="main" icon="gift" to="/gifts/new">
          {words.make}
        </LinkButton>
        <LinkButton to="/gifts/take">{words.claim}</LinkButton>
      </div>
      {failure !== undefined && (
        <Notice tone="lagging" title={words.notRead}>
          {payWords.failures[failure]}
        </Notice>
      )}
      {gifts === undefined && failure === undefined ? (
        <Waiting />
      ) : gifts?.length === 0 && making.length === 0 ? (
        <Empty>{words.none}</Empty>
      ) : (
        <List label={words.gifts}>
          {making.map((gift) => (
            <Row
              key={gift.id}
              leading={<Icon name="clock" />}
              title={gift.note || words.unnamed}
              trailing={money(gift)}
              trailingDetail={words.making}
            />
          ))}
          {(gifts ?? []).map((gift) => (
            <Row
              key={gift.number}
              to={`/gifts/${gift.number}`}
              leading={<Icon name={gift.state === "claimable" ? "gift" : "check"} />}
              title={gift.note || words.unnamed}
              detail={gift.isDue ? <span class="gifts-due">{words.due}</span> : undefined}
              trailing={money(gift)}
              trailingDetail={words.states[gift.state]}
            />
          ))}
        </List>
      )}
    </Page>
  );
}
