import type { SwapTerms } from "@mobilecoin-ts/sdk";
import type { ComponentChildren } from "preact";
import { SessionProvider } from "../../session/index.ts";
import { sampleSession } from "../../session/testing/sample-session.ts";
import { MorePage } from "../more-page.tsx";
import { openReview } from "../testing/open-review.tsx";
import { NewOfferPage } from "./new-offer-page.tsx";
import { type LinkedOffer, OffersView } from "./offers-page.tsx";
import { EnterOffer, type OfferLookup, OfferView } from "./take-offer-page.tsx";

const MOB = 10n ** 12n;
const bytes = new Uint8Array(9_000).fill(7);
const terms: SwapTerms = {
  gives: { value: 19_000_000n, tokenId: 1n },
  wants: { value: 60n * MOB, tokenId: 0n },
  tombstoneBlock: 1_286_883n,
  partial: undefined,
};
const partial: SwapTerms = { ...terms, partial: { minFill: 1_000_000n, maxFill: 19_000_000n } };
const offers: readonly LinkedOffer[] = [
  { bytes, terms: partial, link: "https://wallet.example/#1" },
  { bytes, terms, link: "https://wallet.example/#2" },
];

const inSession = (children: ComponentChildren) => (
  <SessionProvider value={sampleSession()}>{children}</SessionProvider>
);
const list = (shown: readonly LinkedOffer[] | undefined, failure?: "unreachable") =>
  inSession(<OffersView offers={shown} failure={failure} />);
const take = (lookup: OfferLookup) => inSession(<OfferView lookup={lookup} onRetry={() => {}} />);

export const stories = {
  "more/list": () => inSession(<MorePage onBurn={() => {}} />),
  "swaps/list": () => list(offers),
  "swaps/empty": () => list([]),
  "swaps/offline": () => list(undefined, "unreachable"),
  "swaps/new": () => inSession(<NewOfferPage />),
  "swaps/new-review": () => openReview(inSession(<NewOfferPage />)),
  "swaps/new-below-fee": () => openReview(inSession(<NewOfferPage />), "0.0001"),
  "swaps/take": () => inSession(<EnterOffer />),
  "swaps/take-open": () => take({ state: "open", terms, bytes }),
  "swaps/take-review": () => (
    <div ref={(element) => element?.querySelector<HTMLElement>(".button-main")?.click()}>
      {take({ state: "open", terms, bytes })}
    </div>
  ),
  "swaps/take-partial": () => take({ state: "open", terms: partial, bytes }),
  "swaps/take-partial-short": () =>
    take({ state: "open", terms: { ...partial, wants: { value: 6_000n * MOB, tokenId: 0n } }, bytes }),
  "swaps/take-below-fee": () =>
    take({ state: "open", terms: { ...terms, gives: { value: 100n, tokenId: 1n } }, bytes }),
  "swaps/take-expired": () => take({ state: "expired", terms, bytes }),
  "swaps/take-truncated": () => take({ state: "malformed" }),
  "swaps/take-offline": () => take({ state: "unavailable", reason: "unreachable" }),
};
