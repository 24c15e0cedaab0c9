import type { Network } from "@mobilecoin-ts/sdk/worker";
import { Button, LanguageSelect, Notice, Waiting } from "@mobilecoin-ts/ui";
import { useEffect, useState } from "preact/hooks";
import type { LinkedCode } from "../codes/gift-link.ts";
import { type GiftPreview, lookUpGift, openTemporaryWallet } from "../pay/gifts/gift-preview.ts";
import { GiftSummary } from "../pay/gifts/gift-summary.tsx";
import { messages } from "../pay/gifts/messages.ts";
import { chosenNetwork } from "../session/chosen-network.ts";
import { tokenOf } from "../session/index.ts";
import { startWorker } from "../vault/start-worker.ts";
import { StartPage } from "./start-page.tsx";

/** How long to wait for the amount. Without Fog, the lookup scans the whole ledger, which can take hours. */
const LOOKUP_TIMEOUT_MS = 20_000;

export interface GiftWelcomeProps {
  readonly link: LinkedCode;
  /** Continues to the screen that creates or unlocks the wallet. */
  readonly onContinue: () => void;
  /** Called instead of showing a preview if the code is not recognized as a gift. */
  readonly onNoGift: () => void;
  /** Starts restoring a wallet. Undefined if this browser already has one. */
  readonly onRestore: (() => void) | undefined;
}

/** Shows the gift in a link to a visitor who has not created or unlocked a wallet yet. */
export function GiftWelcome({ link, onContinue, onNoGift, onRestore }: GiftWelcomeProps) {
  const [network, setNetwork] = useState<Network>();
  const [preview, setPreview] = useState<GiftPreview | undefined>(
    link.isClaimLink ? { state: "checking" } : undefined,
  );
  useEffect(() => {
    let isGift = link.isClaimLink;
    let isActive = true;
    // A dedicated worker can be terminated in the middle of a lookup without disturbing the vault.
    const starting = startWorker();
    const stop = () => {
      isActive = false;
      clearTimeout(timeout);
      // A worker that failed to start needs no cleanup, and `lookUp` reports the failure.
      starting.then((worker) => worker.terminate()).catch(() => {});
    };
    const report = (next: GiftPreview) => {
      if (!isActive) return;
      if (next.state === "checking") isGift = true;
      else stop();
      if (isGift) setPreview(next);
      else onNoGift();
    };
    const unavailable = { state: "unavailable", reason: "unreachable" } as const;
    const giveUp = () => report(unavailable);
    // On a slow device the lookup continues, and its result replaces the notice.
    const timeout = setTimeout(() => (isGift ? setPreview(unavailable) : giveUp()), LOOKUP_TIMEOUT_MS);
    const lookUp = async () => {
      const [chosen, worker] = await Promise.all([chosenNetwork(), starting]);
      if (chosen.kind !== "ready") throw new Error("no network is selected");
      setNetwork(chosen.network);
      const wallet = await openTemporaryWallet({ network: chosen.network, worker });
      return lookUpGift(wallet, link.code, () => report({ state: "checking" }));
    };
    lookUp().then(report, giveUp);
    return stop;
  }, []);
  if (preview === undefined) {
    return (
      <main class="start">
        <Waiting shape="text" />
      </main>
    );
  }
  return <GiftWelcomeView {...{ preview, network, onContinue, onRestore }} />;
}

export interface GiftWelcomeViewProps extends Omit<GiftWelcomeProps, "link" | "onNoGift"> {
  readonly preview: GiftPreview;
  readonly network: Network | undefined;
}

export function GiftWelcomeView({ preview, network, onContinue, onRestore }: GiftWelcomeViewProps) {
  const { state } = preview;
  const isGone = state === "claimed" || state === "cancelled" || state === "invalid";
  return (
    <StartPage title={isGone ? messages.gift : messages.welcomeTitle} hasLogo foot={<LanguageSelect />}>
      {state === "checking" && <Waiting shape="balance" />}
      {"value" in preview && network !== undefined && (
        <GiftSummary
          value={preview.value}
          token={tokenOf(network, preview.tokenId)}
          status={isGone ? messages.noLongerAvailable : messages.readyToClaim}
        />
      )}
      {state !== "checking" && state !== "claimable" && (
        <Notice tone={isGone ? "failed" : "lagging"} title={messages.problems[state].title}>
          {messages.problems[state].text}
        </Notice>
      )}
      {!isGone && <p>{onRestore === undefined ? messages.welcomeUnlock : messages.welcomeCreate}</p>}
      <Button kind={isGone ? "plain" : "main"} full onClick={onContinue}>
        {onRestore === undefined ? messages.unlockWallet : messages.createWallet}
      </Button>
      {onRestore !== undefined && (
        <Button kind="quiet" full onClick={onRestore}>
          {messages.haveWallet}
        </Button>
      )}
      <p class="quiet small">{messages.lookupPrivacy}</p>
    </StartPage>
  );
}
