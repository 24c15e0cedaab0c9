import { amount, Button, Notice, Section } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { tokenOf, useAccount, useSession } from "../../session/index.ts";
import { saveFile } from "../../start/save-file.ts";
import { useTask } from "../../start/use-task.ts";
import { FileField } from "../file-field.tsx";
import { PreparePayment } from "./prepare-payment.tsx";
import { WaitingPayments } from "./waiting-payments.tsx";
import { words } from "./words.ts";

/**
 * Renders the tools for a view-only account: exporting requests to the signer, importing responses and preparing
 * payments.
 */
export function WatchedAccount() {
  return (
    <>
      <Notice title={words.watched}>{words.watchedMore}</Notice>
      <WhatIsSpent />
      <WaitingPayments />
      <TakeAnswer />
      <PreparePayment />
    </>
  );
}

function WhatIsSpent() {
  const { network } = useSession();
  const { wallet, view } = useAccount();
  const { isBusy, run, error } = useTask();
  const unknown = [...view.value.balances].filter(([, { unverified }]) => unverified > 0n);
  const ask = async () => {
    const question = await wallet.keyImageRequest();
    if (question !== undefined) saveFile(`${words.names.question}.json`, question);
  };
  return (
    <Section title={words.spent}>
      {unknown.length === 0 ? (
        <p>{words.spentKnown}</p>
      ) : (
        <>
          {unknown.map(([tokenId, { unverified }]) => (
            <p key={tokenId}>{words.spentUnknown(amount(unverified, tokenOf(network, tokenId)))}</p>
          ))}
          <div>
            <Button icon="download" busy={isBusy} onClick={() => void run(ask)}>
              {words.saveQuestion}
            </Button>
          </div>
        </>
      )}
      {error !== undefined && <Notice tone="failed" title={words.errors.other} />}
    </Section>
  );
}

function TakeAnswer() {
  const { wallet } = useAccount();
  const [text, setText] = useState("");
  const [isTaken, setTaken] = useState<boolean>();
  const take = async (next: string) => {
    setText(next);
    setTaken(undefined);
    if (next.trim() === "") return;
    try {
      if (next.includes('"tx"')) await wallet.acceptSigned(next);
      else await wallet.acceptKeyImages(next);
      setText("");
      setTaken(true);
    } catch {
      setTaken(false);
    }
  };
  return (
    <Section title={words.takeAnswer}>
      <FileField
        label={words.takeAnswerMore}
        hint={words.fileHint}
        choose={words.chooseFile}
        accept=".json,application/json"
        value={text}
        error={isTaken === false && words.notAnswer}
        onInput={(next) => void take(next)}
      />
      {isTaken && <Notice tone="good" title={words.answerTaken} />}
    </Section>
  );
}
