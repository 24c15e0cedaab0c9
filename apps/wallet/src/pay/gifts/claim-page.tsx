import type { Amount } from "@mobilecoin-ts/sdk/worker";
import { Button, Field, LinkButton, Notice, Page, redirect, route, Waiting } from "@mobilecoin-ts/ui";
import { useEffect, useState } from "preact/hooks";
import { claimPath } from "../../codes/gift-link.ts";
import { messages as transferMessages } from "../../errors/transfers/messages.ts";
import { type Understood, understand } from "../../recipients/payee.ts";
import { serversOf } from "../../recipients/servers.ts";
import { tokenOf, useAccount, useSession } from "../../session/index.ts";
import { giftSpend } from "../../spend/link-spends.ts";
import { PrivacySection } from "../../spend/privacy-section.tsx";
import { ConfirmButton, ReviewFacts } from "../../spend/review-parts.tsx";
import { useSpendReview } from "../../spend/use-spend-review.ts";
import { messages as payMessages } from "../messages.ts";
import { ScanSheet } from "../scan/scan-sheet.tsx";
import { findGoneState, type GiftPreview, lookUpGift } from "./gift-preview.ts";
import { GiftSummary } from "./gift-summary.tsx";
import { messages } from "./messages.ts";

/** Renders the page for claiming a gift. The code stays in the URL fragment, so that it survives a reload. */
export function ClaimPage() {
  const code = route.value.query.get("code") ?? "";
  return code === "" ? <EnterGift /> : <LinkedGift key={code} code={code} />;
}

export function EnterGift() {
  const { wallet } = useAccount();
  const [text, setText] = useState("");
  const [error, setError] = useState<string>();
  const [isScanning, setScanning] = useState(false);
  useEffect(() => {
    let isCurrent = true;
    understand(text, wallet, []).then(
      (content) => {
        if (!isCurrent) return;
        if (content.kind === "gift") redirect(claimPath(content.code));
        else setError(explainNoGift(content));
      },
      // The worker stops responding only when the wallet is locked.
      () => {},
    );
    return () => {
      isCurrent = false;
    };
  }, [text]);
  return (
    <Page title={messages.claimGift} back="/gifts">
      <Field
        label={messages.claimField}
        value={text}
        onInput={setText}
        hint={messages.claimHint}
        error={error}
        autocomplete="off"
        spellcheck={false}
        suffix={<Button kind="quiet" icon="scan" label={messages.scan} onClick={() => setScanning(true)} />}
      />
      <p class="quiet small">{messages.lookupPrivacy}</p>
      {isScanning && (
        <ScanSheet
          onClose={() => setScanning(false)}
          onCode={(found) => {
            setScanning(false);
            setText(found);
          }}
        />
      )}
    </Page>
  );
}

function explainNoGift(content: Understood): string | undefined {
  if (content.kind === "nothing") return undefined;
  if (content.kind !== "problem" || content.problem === "otherCurrency") return messages.notGift;
  return content.problem === "mistyped" ? messages.mistypedGift : payMessages.problems[content.problem];
}

function LinkedGift({ code }: { readonly code: string }) {
  const { disclosures, network } = useSession();
  const { wallet } = useAccount();
  const [preview, setPreview] = useState<GiftPreview>({ state: "checking" });
  const check = () => {
    setPreview({ state: "checking" });
    for (const who of serversOf(network)) disclosures.note("inspectGift", who);
    void lookUpGift(wallet, code).then(setPreview);
  };
  useEffect(check, []);
  return <ClaimView code={code} preview={preview} onRetry={check} />;
}

export interface ClaimViewProps {
  readonly code: string;
  readonly preview: GiftPreview;
  readonly onRetry: () => void;
}

export function ClaimView({ code, preview, onRetry }: ClaimViewProps) {
  return (
    <Page title={messages.claimGift} back="/gifts">
      {preview.state === "claimable" ? (
        <ClaimReview code={code} gift={preview} />
      ) : (
        <Unclaimable preview={preview} onRetry={onRetry} />
      )}
    </Page>
  );
}

/** Shows that a gift is being checked, or why it cannot be claimed. */
function Unclaimable({ preview, onRetry }: Omit<ClaimViewProps, "code">) {
  const { network } = useSession();
  const { state } = preview;
  if (state === "checking" || state === "claimable") {
    return (
      <div class="stack stack-close">
        <Waiting shape="balance" />
        <p class="quiet">{messages.checking}</p>
      </div>
    );
  }
  const canRetry = state === "pending" || state === "unavailable";
  return (
    <>
      {"value" in preview && (
        <GiftSummary
          value={preview.value}
          token={tokenOf(network, preview.tokenId)}
          status={messages.noLongerAvailable}
        />
      )}
      <Notice
        tone={canRetry ? "lagging" : "failed"}
        title={messages.problems[state].title}
        action={
          canRetry ? (
            <Button onClick={onRetry}>{messages.tryAgain}</Button>
          ) : (
            <LinkButton to="/gifts/take">{messages.otherGift}</LinkButton>
          )
        }
      >
        {preview.state === "unavailable"
          ? transferMessages.failures[preview.reason]
          : messages.problems[state].text}
      </Notice>
    </>
  );
}

function ClaimReview({ code, gift }: { readonly code: string; readonly gift: Amount }) {
  const { network } = useSession();
  const review = useSpendReview(giftSpend(useAccount(), "claimGift", { ...gift, code }));
  const state = findGoneState(review.state);
  if (state !== undefined) return <Unclaimable preview={{ ...gift, state }} onRetry={review.quoteAgain} />;
  return (
    <>
      <GiftSummary value={gift.value} token={tokenOf(network, gift.tokenId)} status={messages.readyToClaim} />
      <ReviewFacts review={review} receives={gift} failed={messages.claimFailed} />
      <PrivacySection action="claimGift" />
      <ConfirmButton review={review} label={messages.claimGift} isClick />
    </>
  );
}
