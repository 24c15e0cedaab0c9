import { Button, Code, Field, Icon, Initial, Seal, toast, Verbatim } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { messages as transferMessages } from "../errors/transfers/messages.ts";
import { isNewRecipient } from "../payments/recent-payments.ts";
import type { Payee } from "../recipients/payee.ts";
import { listTestRecipients } from "../recipients/test-recipient.ts";
import { useAccount, useOpenAccounts, useSession } from "../session/index.ts";
import { messages } from "./messages.ts";
import { useOtherAccounts } from "./own-accounts.ts";
import "./payee-head.css";

/** Shows the recipient's name and expandable address, and lets the user save a new recipient as a contact. */
export function PayeeHead({ payee }: { readonly payee: Payee }) {
  const { people, network } = useSession();
  const accounts = [useAccount(), ...useOtherAccounts()];
  const [isNaming, setNaming] = useState(false);
  const contact = people.byAddressHash(payee.addressHash);
  const account = accounts.find(({ code }) => code === payee.address);
  const testRecipient = listTestRecipients(network).find(({ code }) => code === payee.address);
  const known = account ?? contact ?? testRecipient;
  const canSave = known === undefined && !payee.isBurn;
  const isNew = useOpenAccounts().every(({ view }) => isNewRecipient(view.value, payee.addressHash));
  const unnamed = isNew ? messages.newRecipient : messages.unsavedAddress;
  return (
    <div class="payee">
      {known === undefined ? (
        <span class="payee-new">
          <Icon name={payee.isBurn ? "close" : "people"} />
        </span>
      ) : (
        <Initial name={known.name} id={known.id} />
      )}
      <div class="payee-title">
        <span class="payee-name">
          {payee.isBurn ? (
            messages.burnAddress
          ) : known === undefined ? (
            unnamed
          ) : (
            <Verbatim>{known.name}</Verbatim>
          )}
          {contact?.isVerified && <Seal small label={messages.verified} />}
        </span>
        {account !== undefined && <span class="quiet small">{messages.ownAccount}</span>}
        {testRecipient !== undefined && <span class="quiet small">{messages.testRecipient}</span>}
        {canSave && !isNaming && (
          <Button kind="quiet" onClick={() => setNaming(true)}>
            {messages.saveContact}
          </Button>
        )}
      </div>
      <div class="payee-address">
        <Code value={payee.address} label={messages.address} folded copy={false} />
      </div>
      {canSave && isNaming && <NameForm payee={payee} onNamed={() => setNaming(false)} />}
    </div>
  );
}

function NameForm({ payee, onNamed }: { readonly payee: Payee; readonly onNamed: () => void }) {
  const { people } = useSession();
  const [name, setName] = useState("");
  const [isBusy, setBusy] = useState(false);
  const save = async () => {
    if (name.trim() === "") return onNamed();
    setBusy(true);
    try {
      await people.add({ name: name.trim(), code: payee.code });
      onNamed();
    } catch {
      toast(transferMessages.failures.storage);
      setBusy(false);
    }
  };
  return (
    <form
      class="payee-form"
      onSubmit={(event) => {
        event.preventDefault();
        void save();
      }}
    >
      <Field
        label={messages.name}
        value={name}
        onInput={setName}
        autocomplete="off"
        autoFocus
        maxLength={100}
      />
      <Button type="submit" busy={isBusy}>
        {messages.save}
      </Button>
    </form>
  );
}
