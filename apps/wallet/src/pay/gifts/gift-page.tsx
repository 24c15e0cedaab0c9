import { Button, CopyButton, date, Money, Notice, Page, ShareButton } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { CodeCard } from "../../receive/code-card.tsx";
import { ForOtherWallets } from "../../receive/for-other-wallets.tsx";
import { mobLink, webLink } from "../../receive/links.ts";
import { tokenOf, useSession } from "../../session/index.ts";
import { type FailureReason, failureReasonOf } from "../failure.ts";
import { words as payWords } from "../words.ts";
import type { ShelfGift } from "./gift-shelf.ts";
import { words } from "./words.ts";
import "../actions.css";

export interface GiftPageProps {
  readonly gift: ShelfGift;
  /** Cancels the gift. Resolves once the funds are back. */
  readonly onTakeBack: () => Promise<void>;
  readonly onForgetReminder: () => void;
}

/** Shows a gift's shareable code and its status. */
export function GiftPage({ gift, onTakeBack, onForgetReminder }: GiftPageProps) {
  const { network } = useSession();
  const [state, setState] = useState<"ready" | "busy" | FailureReason>("ready");
  const { value, tokenId, note, code, isDue, remindAt } = gift;
  const token = tokenOf(network, tokenId);
  const takeBack = async () => {
    setState("busy");
    await onTakeBack().then(
      () => setState("ready"),
      (error: unknown) => setState(failureReasonOf(error)),
    );
  };
  return (
    <Page title={note || words.unnamed} back="/gifts">
      <Money value={value} token={token} size="balance" />
      {gift.state !== "claimable" ? (
        <Notice title={words.states[gift.state]}>
          {gift.state === "claimed" ? words.claimedAdvice : words.cancelledAdvice}
        </Notice>
      ) : (
        <>
          {isDue && (
            <Notice
              tone="lagging"
              title={words.due}
              action={<Button onClick={onForgetReminder}>{words.forgetReminder}</Button>}
            >
              {words.dueAdvice}
            </Notice>
          )}
          <Notice title={words.secret}>{words.secretAdvice}</Notice>
          <CodeCard value={mobLink(code)} label={words.code} />
          <div class="actions">
            <CopyButton text={webLink(code)} kind="main">
              {words.copyLink}
            </CopyButton>
            <ShareButton url={webLink(code)} />
          </div>
          <ForOtherWallets code={code} label={words.code} />
          {!isDue && remindAt !== undefined && (
            <p class="quiet small">
              {words.reminder}: {date(remindAt)}
            </p>
          )}
          {state !== "ready" && state !== "busy" && (
            <Notice tone="failed" title={words.notTakenBack}>
              {payWords.failures[state]}
            </Notice>
          )}
          <div class="stack stack-close">
            <Button full busy={state === "busy"} onClick={() => void takeBack()}>
              {state === "busy" ? words.takingBack : words.takeBack}
            </Button>
            <p class="quiet small">{words.takeBackWhy}</p>
          </div>
        </>
      )}
    </Page>
  );
}
