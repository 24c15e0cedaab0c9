import { mainnet } from "@mobilecoin-ts/sdk/worker";
import type { ComponentChildren } from "preact";
import { SessionProvider } from "../../session/index.ts";
import {
  SAMPLE_CODE,
  SAMPLE_NOW,
  type SampleSessionOptions,
  samplePayment,
  sampleSession,
  sampleView,
} from "../../session/testing/sample-session.ts";
import { sampleRepeat } from "../../spend/testing/sample-repeat.ts";
import { GiftWelcomeView } from "../../start/gift-welcome.tsx";
import type { GiftRecord } from "../../vault/records/gift-records.ts";
import { openReview } from "../testing/open-review.tsx";
import { ClaimView, EnterGift } from "./claim-page.tsx";
import { FundingPage } from "./funding-page.tsx";
import type { ListedGift } from "./gift-list.ts";
import { GiftListPage, type GiftListPageProps } from "./gift-list-page.tsx";
import { GiftPage } from "./gift-page.tsx";
import type { GiftPreview } from "./gift-preview.ts";
import { NewGiftPage } from "./new-gift-page.tsx";

const MOB = 10n ** 12n;
const nothing = () => {};

const gift: ListedGift = {
  ...{ value: 5n * MOB, tokenId: 0n, note: "Ann’s birthday", state: "claimable", number: 3 },
  ...{ code: SAMPLE_CODE.slice(0, 113), isDue: false, remindAt: undefined },
};
const due: ListedGift = { ...gift, number: 2, note: "Tip for the band", isDue: true, remindAt: SAMPLE_NOW };
const gifts: readonly ListedGift[] = [
  gift,
  due,
  { ...gift, number: 1, note: "", value: 18_446_744_073_709_551_615n, state: "claimed" },
  { ...gift, number: 0, note: "First prize in the neighborhood Easter egg hunt", state: "cancelled" },
];
const interrupted: GiftRecord = {
  ...{ id: "g", value: 2n * MOB, tokenId: 0n, note: "For Tom", remindAt: undefined },
  ...{ createdAt: SAMPLE_NOW, code: undefined },
};
const funding = samplePayment({ purpose: "fundGift", amount: 2n * MOB, detail: "For Tom", recipients: [] });
const amount = { value: 5n * MOB, tokenId: 0n };

const inSession = (children: ComponentChildren, options: SampleSessionOptions = {}) => (
  <SessionProvider value={sampleSession(options)}>{children}</SessionProvider>
);
const list = (props: Partial<GiftListPageProps>) =>
  inSession(
    <GiftListPage
      gifts={[]}
      funding={[]}
      interrupted={[]}
      failure={undefined}
      onDismiss={nothing}
      {...props}
    />,
  );
const details = (shown: ListedGift) => inSession(<GiftPage gift={shown} onDismissReminder={nothing} />);
const claim = (preview: GiftPreview) =>
  inSession(<ClaimView code={gift.code} preview={preview} onRetry={nothing} />);
const welcome = (preview: GiftPreview, onRestore?: () => void) => (
  <GiftWelcomeView preview={preview} network={mainnet} onContinue={nothing} onRestore={onRestore} />
);

export const stories = {
  "gifts/list": () => list({ gifts, funding: [funding] }),
  "gifts/empty": () => list({}),
  "gifts/loading": () => list({ gifts: undefined }),
  "gifts/offline": () => list({ gifts, failure: "unreachable" }),
  "gifts/interrupted": () => list({ interrupted: [interrupted] }),
  "gifts/new": () =>
    inSession(<NewGiftPage list={{ funding: () => ({ id: "gift", send: async () => funding }) }} />),
  "gifts/new-review": () =>
    openReview(
      inSession(<NewGiftPage list={{ funding: () => ({ id: "gift", send: async () => funding }) }} />, {
        wallet: { quote: () => new Promise(nothing) },
      }),
    ),
  "gifts/new-review-repeat-and-fee": () =>
    openReview(
      inSession(<NewGiftPage list={{ funding: () => ({ id: "gift", send: async () => funding }) }} />, {
        wallet: { quote: async () => ({ tokenId: 0n, amount: 1n, fee: 10n ** 11n, merges: 0, total: 1n }) },
        internals: { findRepeats: async () => ({ repeats: [sampleRepeat], period: { since: 0 } }) },
      }),
      "12.5",
    ),
  "gifts/funding": () =>
    inSession(<FundingPage list={{ numberOf: async () => undefined }} id={funding.id} />, {
      view: { ...sampleView, payments: new Map([[funding.id, funding]]) },
    }),
  "gifts/unclaimed": () => details(gift),
  "gifts/due": () => details(due),
  "gifts/claimed": () => details({ ...gift, state: "claimed" }),
  "gifts/canceled": () => details({ ...gift, state: "cancelled" }),
  "gifts/claim": () => inSession(<EnterGift />),
  "gifts/claim-checking": () => claim({ state: "checking" }),
  "gifts/claim-ready": () => claim({ state: "claimable", ...amount }),
  "gifts/claim-gone": () => claim({ state: "claimed", ...amount }),
  "gifts/claim-offline": () => claim({ state: "unavailable", reason: "unreachable" }),
  "gifts/welcome": () => welcome({ state: "claimable", ...amount }, nothing),
  "gifts/welcome-locked": () => welcome({ state: "claimable", ...amount }),
  "gifts/welcome-gone": () => welcome({ state: "claimed", ...amount }, nothing),
  "gifts/welcome-offline": () => welcome({ state: "unavailable", reason: "unreachable" }, nothing),
};
