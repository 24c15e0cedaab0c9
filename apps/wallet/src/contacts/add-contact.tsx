import { Button, Field, Form, go, Link, Notice, Page } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { addressHashOf } from "../activity/entry-facts.ts";
import {
  type Contact,
  DuplicateContactError,
  noteOfAddress,
  useAccount,
  useSession,
  useWholeHistory,
} from "../session/index.ts";
import { AddressField } from "./address-field.tsx";
import { type AddressText, readAddressText } from "./address-text.ts";
import { messages } from "./messages.ts";

export interface AddContactProps {
  /** The initial value of the address field. */
  readonly code?: string | undefined;
  /** The id of the history entry whose counterparty is being named. */
  readonly entry?: string | undefined;
}

/** Saves an address as a contact, or names the address identified by a payment's memo. */
export function AddContact({ code: initialCode = "", entry: entryId }: AddContactProps) {
  const { people, notes } = useSession();
  const { wallet } = useAccount();
  const entry = useWholeHistory(entryId !== undefined).history.find(({ id }) => id === entryId);
  const claimed = entry && addressHashOf(entry);
  const name = useSignal(entry?.name ?? "");
  const code = useSignal(initialCode);
  const parsed = useSignal<AddressText>({ kind: "nothing" });
  const hasFailed = useSignal(false);
  const duplicate = useSignal<Contact | undefined>(undefined);
  const busy = useSignal(false);

  useEffect(() => {
    if (entry?.address !== undefined && code.value === "") code.value = entry.address;
  }, [entry?.id]);
  useEffect(() => {
    let isCurrent = true;
    duplicate.value = undefined;
    readAddressText(code.value, wallet).then(
      (result) => {
        if (!isCurrent) return;
        parsed.value = result;
        duplicate.value = result.kind === "address" ? people.byAddressHash(result.addressHash) : undefined;
      },
      () => {},
    );
    return () => {
      isCurrent = false;
    };
  }, [code.value]);

  const save = async () => {
    const trimmedName = name.value.trim();
    hasFailed.value = false;
    busy.value = true;
    try {
      // Text that was just pasted may not have been parsed yet.
      parsed.value = await readAddressText(code.value, wallet);
      if (parsed.value.kind === "address") {
        const contact = await people.add({ name: trimmedName, code: parsed.value.code });
        go(entry === undefined ? `/people/${contact.id}` : `/history/${entry.id}`, { replace: true });
      } else if (parsed.value.kind === "nothing" && claimed !== undefined && entry !== undefined) {
        await notes.set(noteOfAddress(claimed), trimmedName);
        go(`/history/${entry.id}`, { replace: true });
      } else if (parsed.value.kind === "nothing") {
        parsed.value = { kind: "problem", problem: "noCode" };
      }
    } catch (failure) {
      if (failure instanceof DuplicateContactError) duplicate.value = failure.contact;
      else hasFailed.value = true;
    }
    busy.value = false;
  };
  return (
    <Page
      title={entry === undefined ? messages.add : messages.saveContact}
      back={entry === undefined ? "/people" : `/history/${encodeURIComponent(entry.id)}`}
    >
      <Form class="stack" onSubmit={save}>
        <Field
          label={messages.name}
          value={name.value}
          autoFocus
          autocomplete="off"
          maxLength={100}
          ifEmpty={messages.errors.noName}
          onInput={(value) => {
            name.value = value;
          }}
        />
        <AddressField
          value={code.value}
          optional={claimed !== undefined}
          hint={hintOf(parsed.value, claimed)}
          error={parsed.value.kind === "problem" ? messages.errors[parsed.value.problem] : undefined}
          onInput={(value) => {
            code.value = value;
          }}
        />
        {duplicate.value !== undefined && (
          <Notice title={messages.duplicate(duplicate.value.name)}>
            <Link to={`/people/${encodeURIComponent(duplicate.value.id)}`}>{messages.viewContact}</Link>
          </Notice>
        )}
        {hasFailed.value && <Notice tone="failed" title={messages.errors.notSaved} />}
        <Button type="submit" kind="main" full busy={busy.value} disabled={duplicate.value !== undefined}>
          {messages.save}
        </Button>
      </Form>
    </Page>
  );
}

function hintOf(parsed: AddressText, claimed: string | undefined): string {
  if (parsed.kind !== "address")
    return claimed === undefined ? messages.addressHint : messages.addressOptionalHint;
  if (claimed === undefined) return messages.addressValid;
  return parsed.addressHash === claimed ? messages.addressMatches : messages.addressDiffers;
}
