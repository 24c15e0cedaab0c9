import { route } from "@mobilecoin-ts/ui";
import { NewOfferPage } from "./new-offer-page.tsx";
import { OffersPage } from "./offers-page.tsx";
import { TakeOfferPage } from "./take-offer-page.tsx";

/** Routes the pages under `#/pay/swap`. */
export function SwapPage() {
  const [, , part] = route.value.parts;
  if (part === "new") return <NewOfferPage />;
  return part === "take" ? <TakeOfferPage /> : <OffersPage />;
}
