import { Button, Field, Form, language, Notice, Page } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { AmountField } from "../pay/amount/amount-field.tsx";
import { readAmount } from "../pay/amount/read-amount.ts";
import { tokenOf, useSession } from "../session/index.ts";
import type { StoredRequest } from "../vault/records/request-records.ts";
import { messages } from "./messages.ts";

export interface NewRequestPageProps {
  /** Creates the request. Rejects if it cannot be stored. */
  readonly onCreate: (draft: Pick<StoredRequest, "amount" | "tokenId" | "note">) => Promise<void>;
}

/** The maximum note size in bytes. Longer notes produce QR codes that are hard to scan. */
const MAX_NOTE_BYTES = 120;

/** Renders the form for creating a payment request. */
export function NewRequestPage({ onCreate }: NewRequestPageProps) {
  const { network } = useSession();
  const [typed, setTyped] = useState("");
  const [tokenId, setTokenId] = useState(0n);
  const [note, setNote] = useState("");
  const [state, setState] = useState<"ready" | "busy" | "failed">("ready");
  const token = tokenOf(network, tokenId);
  const read = readAmount(typed, token, language.value);
  const isTooLong = new TextEncoder().encode(note.trim()).length > MAX_NOTE_BYTES;
  const isValid = ("amount" in read || read.problem === "empty") && !isTooLong;
  const create = async () => {
    setState("busy");
    const amount = "amount" in read ? read.amount : undefined;
    await onCreate({ amount, tokenId, note: note.trim() }).catch(() => setState("failed"));
  };
  return (
    <Page title={messages.requestAmount} back="/receive">
      <Form
        class="stack"
        onSubmit={() => {
          if (isValid && state !== "busy") void create();
        }}
      >
        <AmountField
          {...{ typed, token }}
          tokens={network.tokens.map(({ id }) => tokenOf(network, id))}
          onInput={setTyped}
          onToken={setTokenId}
          hint={messages.amountHint}
          isFirst
          isOptional
        />
        <Field
          label={messages.note}
          optional
          value={note}
          onInput={setNote}
          hint={messages.noteHint}
          error={isTooLong ? messages.noteTooLong : undefined}
          autocomplete="off"
        />
        {state === "failed" && (
          <Notice tone="failed" title={messages.createFailed}>
            {messages.createFailedAdvice}
          </Notice>
        )}
        <Button type="submit" kind="main" full busy={state === "busy"}>
          {messages.create}
        </Button>
      </Form>
    </Page>
  );
}
