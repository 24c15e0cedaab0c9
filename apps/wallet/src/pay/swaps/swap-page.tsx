import { route } from "@mobilecoin-ts/ui";
import { UnavailablePage } from "../../ledger-device/unavailable-page.tsx";
import { useAccount } from "../../session/index.ts";
import { messages } from "./messages.ts";
import { NewOfferPage } from "./new-offer-page.tsx";
import { OffersPage } from "./offers-page.tsx";
import { TakeOfferPage } from "./take-offer-page.tsx";

/** Routes the pages under `#/pay/swap`. */
export function SwapPage() {
  const { id, isLedgerDevice } = useAccount();
  if (isLedgerDevice) return <UnavailablePage title={messages.swaps} back="/pay/more" />;
  const [, , part] = route.value.parts;
  if (part === "new") return <NewOfferPage key={id} />;
  return part === "take" ? <TakeOfferPage key={id} /> : <OffersPage key={id} />;
}
