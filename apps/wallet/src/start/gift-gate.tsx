import { route, Waiting } from "@mobilecoin-ts/ui";
import { signal } from "@preact/signals";
import type { ComponentChildren, ComponentType } from "preact";
import { useEffect, useState } from "preact/hooks";
import { linkedCode } from "../codes/gift-link.ts";
import { readLinkedRequest } from "../codes/request-link.ts";
import type { GiftWelcomeProps } from "./gift-welcome.tsx";

/** The code whose preview the visitor has already continued from. */
const seenCode = signal<string | undefined>(undefined);

/** The linked code that turned out to be a gift. */
const giftCode = signal<string | undefined>(undefined);

/** Returns whether the page's link requests a payment. Gifts can use the same route, so use it only for a `GiftGate`'s children. */
export function isPaymentLink(): boolean {
  const code = readLinkedRequest(route.value);
  return code !== undefined && code !== giftCode.value;
}

export interface GiftGateProps {
  /** Starts restoring a wallet. Omit it if this browser already has one. */
  readonly onRestore?: () => void;
  /** The screen that creates or unlocks the wallet. */
  readonly children: ComponentChildren;
}

/** Shows the gift in the page's link, if there is one, before the screen that creates or unlocks the wallet. */
export function GiftGate({ onRestore, children }: GiftGateProps) {
  const [loaded, setLoaded] = useState<{ readonly Welcome: ComponentType<GiftWelcomeProps> }>();
  const link = linkedCode(route.value);
  const code = link?.code === seenCode.value ? undefined : link?.code;
  const dismiss = () => {
    seenCode.value = link?.code;
  };
  useEffect(() => {
    if (code === undefined) return;
    import("./gift-welcome.tsx").then(({ GiftWelcome }) => setLoaded({ Welcome: GiftWelcome }), dismiss);
  }, [code]);
  if (link === undefined || code === undefined) return children;
  if (loaded === undefined) {
    return (
      <main class="start">
        <Waiting shape="text" />
      </main>
    );
  }
  const accept = () => {
    giftCode.value = code;
    dismiss();
  };
  const restore =
    onRestore &&
    (() => {
      accept();
      onRestore();
    });
  return <loaded.Welcome key={code} link={link} onContinue={accept} onNoGift={dismiss} onRestore={restore} />;
}
