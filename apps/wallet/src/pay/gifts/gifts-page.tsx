import { Empty, LinkButton, Notice, Page, route, Waiting } from "@mobilecoin-ts/ui";
import { messages as transferMessages } from "../../errors/transfers/messages.ts";
import { UnavailablePage } from "../../ledger-device/unavailable-page.tsx";
import { useAccount } from "../../session/index.ts";
import { PartPlaceholder } from "../../session/part-placeholder.tsx";
import { useAsync } from "../use-async.ts";
import { ClaimPage } from "./claim-page.tsx";
import { FundingPage } from "./funding-page.tsx";
import type { GiftList } from "./gift-list.ts";
import { GiftListPage } from "./gift-list-page.tsx";
import { reportDismissFailure } from "./gift-notices.tsx";
import { GiftPage } from "./gift-page.tsx";
import { messages } from "./messages.ts";
import { NewGiftPage } from "./new-gift-page.tsx";
import { useGiftList } from "./use-gift-list.ts";

/** Routes the pages under `#/gifts`. */
export function GiftsPage() {
  const { id, isWatched, isLedgerDevice } = useAccount();
  if (isLedgerDevice) return <UnavailablePage title={messages.gifts} back="/" />;
  if (isWatched) {
    return (
      <Page title={messages.gifts} back="/">
        <Empty>{messages.viewOnly}</Empty>
      </Page>
    );
  }
  return route.value.parts[1] === "take" ? <ClaimPage key={id} /> : <OwnGifts key={id} />;
}

function OwnGifts() {
  const list = useGiftList();
  const [, part, paymentId = ""] = route.value.parts;
  const reads = { load: () => void list?.refresh(), update: () => void list?.update() };
  useAsync(reads, list, list?.failure.value !== undefined);
  if (list === undefined) return <PartPlaceholder part="gifts" title={messages.gifts} back="/" />;
  if (part === undefined) return <AllGifts list={list} />;
  if (part === "new") return <NewGiftPage list={list} />;
  if (part === "funding") return <FundingPage list={list} id={paymentId} />;
  return <OneGift key={part} list={list} number={Number(part)} />;
}

function AllGifts({ list }: { readonly list: GiftList }) {
  const { outbox } = useAccount().view.value;
  return (
    <GiftListPage
      gifts={list.gifts.value}
      funding={outbox
        .filter(({ purpose, outcome }) => purpose === "fundGift" && outcome !== "paid")
        .reverse()}
      interrupted={list.interrupted.value}
      failure={list.failure.value}
      onDismiss={(id) => void list.dismiss(id).catch(reportDismissFailure)}
    />
  );
}

function OneGift({ list, number }: { readonly list: GiftList; readonly number: number }) {
  const gifts = list.gifts.value;
  const failure = list.failure.value;
  const gift = gifts?.find((listed) => listed.number === number);
  if (gift !== undefined)
    return (
      <GiftPage
        gift={gift}
        onDismissReminder={() => void list.dismissReminder(gift.code).catch(reportDismissFailure)}
      />
    );
  return (
    <Page title={messages.gift} back="/gifts">
      {failure !== undefined ? (
        <Notice tone="lagging" title={messages.refreshFailed}>
          {transferMessages.failures[failure]}
        </Notice>
      ) : gifts === undefined ? (
        <Waiting shape="balance" />
      ) : (
        <Empty action={<LinkButton to="/gifts">{messages.yourGifts}</LinkButton>}>{messages.notFound}</Empty>
      )}
    </Page>
  );
}
