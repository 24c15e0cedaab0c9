import type { ReceiptStatus } from "@mobilecoin-ts/sdk";
import { amount, Button, Notice, number, Page, TextArea } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import { tokenOf, useAccount, useSession } from "../../session/index.ts";
import { messages } from "./messages.ts";
import { receiptFromFile, receiptFromText, receiptToText } from "./receipt-text.ts";

type Outcome = ReceiptStatus | { readonly state: "failed" };

/** Renders the page that verifies a receipt from someone who claims to have paid. */
export function ReceiptPage({ initial }: { readonly initial?: Outcome }) {
  const { wallet } = useAccount();
  const text = useSignal("");
  const isInvalid = useSignal(false);
  const busy = useSignal(false);
  const outcome = useSignal<Outcome | undefined>(initial);
  const check = async (event: Event) => {
    event.preventDefault();
    const receipt = receiptFromText(text.value);
    isInvalid.value = receipt === undefined;
    outcome.value = undefined;
    if (receipt === undefined) return;
    busy.value = true;
    try {
      outcome.value = await wallet.verifyReceipt(receipt);
    } catch {
      outcome.value = { state: "failed" };
    }
    busy.value = false;
  };
  const drop = async (event: DragEvent) => {
    const file = event.dataTransfer?.files[0];
    if (file === undefined) return;
    event.preventDefault();
    const receipt = receiptFromFile(new Uint8Array(await file.arrayBuffer()));
    isInvalid.value = receipt === undefined;
    if (receipt !== undefined) text.value = receiptToText(receipt);
  };
  return (
    <Page title={messages.verifyReceipt} back="/history">
      <form class="stack" onSubmit={check} onDragOver={(event) => event.preventDefault()} onDrop={drop}>
        <p>{messages.verifyInstructions}</p>
        <TextArea
          label={messages.receipt}
          value={text.value}
          spellcheck={false}
          autocomplete="off"
          error={isInvalid.value ? messages.invalidReceipt : undefined}
          onInput={(value) => {
            text.value = value;
            isInvalid.value = false;
          }}
        />
        <Button type="submit" kind="main" full busy={busy.value}>
          {messages.verify}
        </Button>
      </form>
      {outcome.value !== undefined && <ReceiptNotice status={outcome.value} />}
    </Page>
  );
}

function ReceiptNotice({ status }: { readonly status: Outcome }) {
  const { network } = useSession();
  const { statuses } = messages;
  switch (status.state) {
    case "received":
      return (
        <Notice tone="good" title={statuses.received(amount(status.value, tokenOf(network, status.tokenId)))}>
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
