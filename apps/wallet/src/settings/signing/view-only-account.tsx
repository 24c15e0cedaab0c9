import { Button, Notice, Section } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { saveFile } from "../../browser/save-file.ts";
import { useTask } from "../../errors/use-task.ts";
import { useMaskableAmount } from "../../masking/hidden-amounts.ts";
import { tokenOf, useAccount, useSession } from "../../session/index.ts";
import { FileField } from "../file-field.tsx";
import { messages } from "./messages.ts";
import { PreparePayment } from "./prepare-payment.tsx";
import { UnsignedPayments } from "./unsigned-payments.tsx";

/**
 * Renders the tools for a view-only account: exporting requests to the signer, importing responses and preparing
 * payments.
 */
export function ViewOnlyAccount() {
  return (
    <>
      <Notice title={messages.viewOnly}>{messages.viewOnlyText}</Notice>
      <SyncRequest />
      <PreparePayment />
      <UnsignedPayments />
      <ImportResponse />
    </>
  );
}

function SyncRequest() {
  const { network } = useSession();
  const { wallet, view } = useAccount();
  const { isBusy, run, error } = useTask();
  const amount = useMaskableAmount();
  const unverifiedBalances = [...view.value.balances].filter(([, { unverified }]) => unverified > 0n);
  const download = async () => {
    const request = await wallet.keyImageRequest();
    if (request !== undefined) saveFile("sync-request.json", request);
  };
  return (
    <Section title={messages.sync}>
      {unverifiedBalances.length === 0 ? (
        <p>{messages.synced}</p>
      ) : (
        <>
          {unverifiedBalances.map(([tokenId, { unverified }]) => (
            <p key={tokenId}>{messages.unsynced(amount(unverified, tokenOf(network, tokenId)))}</p>
          ))}
          <div>
            <Button icon="download" busy={isBusy} onClick={() => void run(download)}>
              {messages.downloadSyncRequest}
            </Button>
          </div>
        </>
      )}
      {error !== undefined && <Notice tone="failed" title={messages.errors.other} />}
    </Section>
  );
}

function ImportResponse() {
  const { wallet } = useAccount();
  const [text, setText] = useState("");
  const [isImported, setImported] = useState<boolean>();
  const importFile = async (next: string) => {
    setText(next);
    setImported(undefined);
    if (next.trim() === "") return;
    try {
      if (next.includes('"tx"')) await wallet.acceptSigned(next);
      else await wallet.acceptKeyImages(next);
      setText("");
      setImported(true);
    } catch {
      setImported(false);
    }
  };
  return (
    <Section title={messages.importResponse}>
      <FileField
        label={messages.responseFile}
        hint={messages.fileHint}
        choose={messages.chooseFile}
        accept=".json,application/json"
        value={text}
        error={isImported === false && messages.invalidResponse}
        onInput={(next) => void importFile(next)}
      />
      {isImported && <Notice tone="good" title={messages.responseImported} />}
    </Section>
  );
}
