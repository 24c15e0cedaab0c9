import { Button, Code, CopyButton, Section, ShareButton } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import { type HistoryEntry, useAccount } from "../../session/index.ts";
import { receiptToText } from "./receipt-text.ts";
import { words } from "./words.ts";

/** Creates receipts that the user can give to a payment's recipients. */
export function PaymentProof({ entry }: { readonly entry: HistoryEntry }) {
  const { wallet } = useAccount();
  const busy = useSignal(false);
  const failed = useSignal(false);
  const receipts = useSignal<readonly string[]>([]);
  const { paymentId, name } = entry;
  if (paymentId === undefined) return <p class="quiet">{words.noProof}</p>;
  const make = async () => {
    busy.value = true;
    failed.value = false;
    try {
      const payment = await wallet.payment(paymentId);
      receipts.value = ((await payment?.receipts()) ?? []).map(({ bytes }) => receiptToText(bytes));
      failed.value = receipts.value.length === 0;
    } catch {
      failed.value = true;
    }
    busy.value = false;
  };
  return (
    <Section title={words.proof}>
      <div class="stack">
        <p>{words.proofWhat}</p>
        {failed.value && <p role="alert">{words.proofFailed}</p>}
        {receipts.value.length === 0 ? (
          <div>
            <Button busy={busy.value} onClick={() => void make()}>
              {words.makeProof}
            </Button>
          </div>
        ) : (
          receipts.value.map((receipt, index) => {
            const isAlone = receipts.value.length === 1 && name !== undefined;
            const title = words.receiptFor(isAlone ? name : words.recipient(index + 1));
            return (
              <div key={receipt} class="stack stack-close">
                <strong>{title}</strong>
                <Code value={receipt} label={words.receipt} folded copy={false} />
                <div class="button-row">
                  <CopyButton text={receipt} label={title}>
                    {words.copy}
                  </CopyButton>
                  <ShareButton title={title} text={receipt} />
                </div>
              </div>
            );
          })
        )}
      </div>
    </Section>
  );
}
