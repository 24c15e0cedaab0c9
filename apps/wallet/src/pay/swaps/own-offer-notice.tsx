import { Notice } from "@mobilecoin-ts/ui";
import { useEffect, useState } from "preact/hooks";
import { useAccount } from "../../session/index.ts";
import { isOwnOffer } from "../../session/own-offers.ts";
import { messages } from "./messages.ts";

/** Warns if an offer comes from the current account. */
export function OwnOfferNotice({ bytes }: { readonly bytes: Uint8Array }) {
  const { wallet, view } = useAccount();
  const [isOwn, setOwn] = useState(false);
  useEffect(() => {
    // The next sync repeats a failed read.
    isOwnOffer(wallet, bytes).then(setOwn, () => {});
  }, [wallet, bytes, view.value.balances]);
  return isOwn ? (
    <Notice tone="warning" title={messages.ownOffer}>
      {messages.ownOfferAdvice}
    </Notice>
  ) : null;
}
