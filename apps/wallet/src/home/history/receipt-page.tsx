import type { ReceiptStatus } from "@mobilecoin-ts/sdk";
import { Button, Notice, number, Page, TextArea } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import { useCheckedText } from "../../errors/use-checked-text.ts";
import { useHiddenAmounts, useMaskableAmount } from "../../masking/hidden-amounts.ts";
import { messages as maskingMessages } from "../../masking/messages.ts";
import { tokenOf, useAccount, useSession } from "../../session/index.ts";
import { messages } from "./messages.ts";
import { receiptFromFile, receiptFromText, receiptToText } from "./receipt-text.ts";

type Outcome = ReceiptStatus | { readonly state: "failed" };

/** Renders the page that verifies a receipt from someone who claims to have paid. */
export function ReceiptPage({ initial }: { readonly initial?: Outcome }) {
  const { wallet } = useAccount();
  const { text, result, setText, check } = useCheckedText<Outcome | "unreadable">(initial);
  const busy = useSignal(false);
  const verify = async (event: Event) => {
    event.preventDefault();
    busy.value = true;
    await check(async (entered) => {
      const receipt = receiptFromText(entered);
      if (receipt === undefined) return "unreadable";
      return wallet.verifyReceipt(receipt).catch(() => ({ state: "failed" }) as const);
    });
    busy.value = false;
  };
  const drop = async (event: DragEvent) => {
    const file = event.dataTransfer?.files[0];
    if (file === undefined) return;
    event.preventDefault();
    const receipt = receiptFromFile(new Uint8Array(await file.arrayBuffer()));
    setText(receipt === undefined ? "" : receiptToText(receipt));
    if (receipt === undefined) await check(async () => "unreadable");
  };
  return (
    <Page title={messages.verifyReceipt} back="/history">
      <form class="stack" onSubmit={verify} onDragOver={(event) => event.preventDefault()} onDrop={drop}>
        <p>{messages.verifyInstructions}</p>
        <TextArea
          label={messages.receipt}
          value={text}
          spellcheck={false}
          autocomplete="off"
          error={result === "unreadable" ? messages.invalidReceipt : undefined}
          onInput={setText}
        />
        <Button type="submit" kind="main" full busy={busy.value}>
          {messages.verify}
        </Button>
      </form>
      {typeof result === "object" && <ReceiptNotice status={result} />}
    </Page>
  );
}

function ReceiptNotice({ status }: { readonly status: Outcome }) {
  const { network } = useSession();
  const { areHidden, show } = useHiddenAmounts();
  const amount = useMaskableAmount();
  const { statuses } = messages;
  switch (status.state) {
    case "received":
      return (
        <Notice
          tone="good"
          title={statuses.received(amount(status.value, tokenOf(network, status.tokenId)))}
          action={areHidden ? <Button onClick={show}>{maskingMessages.show}</Button> : undefined}
        >
          {statuses.receivedExplanation(number(status.blockIndex))}
        </Notice>
      );
    case "pending":
      return (
        <Notice tone="lagging" title={statuses.pending}>
          {statuses.pendingExplanation}
        </Notice>
      );
    case "expired":
      return (
        <Notice tone="failed" title={statuses.expired}>
          {statuses.expiredExplanation}
        </Notice>
      );
    case "invalid":
      return (
        <Notice tone="failed" title={statuses.invalid}>
          {status.why !== "sender" && statuses.invalidReasons[status.why]}
        </Notice>
      );
    case "failed":
      return <Notice tone="failed" title={messages.verifyFailed} />;
  }
}
