import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { SignerRequest } from "@mobilecoin-ts/sdk";
import { Button, Code, Facts, HoldButton, Money, Notice, number, Section } from "@mobilecoin-ts/ui";
import { useRef, useState } from "preact/hooks";
import { tokenOf, useAccount, useSession } from "../../session/index.ts";
import { saveFile } from "../../start/save-file.ts";
import { useTask } from "../../start/use-task.ts";
import { FileField } from "../file-field.tsx";
import { words } from "./words.ts";

/** Shows a request file from a view-only wallet and creates the response. */
export function AnswerRequest() {
  const { wallet } = useAccount();
  const { network } = useSession();
  const [text, setText] = useState("");
  const [request, setRequest] = useState<SignerRequest>();
  const [isForeign, setForeign] = useState(false);
  const [isAnswered, setAnswered] = useState(false);
  const { isBusy, run, error } = useTask();
  const latest = useRef("");
  const read = async (next: string) => {
    latest.current = next;
    setText(next);
    setRequest(undefined);
    setAnswered(false);
    setForeign(false);
    if (next.trim() === "") return;
    // Ignore the result for a file that was replaced meanwhile: the summary on screen must describe the text that gets signed.
    try {
      const result = await wallet.readSignerRequest(next);
      if (latest.current === next) setRequest(result);
    } catch {
      if (latest.current === next) setForeign(true);
    }
  };
  const answer = () =>
    run(async () => {
      saveFile(`${words.names.answer}.json`, await wallet.answerSignerRequest(text));
      setAnswered(true);
    });
  return (
    <Section title={words.sign}>
      <p>{words.signMore}</p>
      <FileField
        label={words.file}
        hint={words.fileHint}
        choose={words.chooseFile}
        accept=".json,application/json"
        value={text}
        error={isForeign && words.foreign}
        onInput={(next) => void read(next)}
      />
      {request?.kind === "keyImages" && (
        <Notice
          title={words.asksSpent(number(request.outputs))}
          action={
            <Button icon="download" busy={isBusy} onClick={() => void answer()}>
              {words.answer}
            </Button>
          }
        >
          {words.asksSpentMore}
        </Notice>
      )}
      {request?.kind === "payment" && (
        <div class="stack">
          <Report {...request.report} />
          {request.unusualOutputs.map(({ subaddress, amount }, index) => (
            <Notice key={index} tone="failed" title={words.unusual(`${subaddress}`)}>
              <Money value={amount.value} token={tokenOf(network, amount.tokenId)} /> {words.unusualMore}
            </Notice>
          ))}
          {!isAnswered && (
            <div class="settings-narrow">
              <HoldButton busy={isBusy} onConfirm={() => void answer()}>
                {words.holdToSign}
              </HoldButton>
            </div>
          )}
        </div>
      )}
      {isAnswered && (
        <Notice tone="good" title={request?.kind === "payment" ? words.signed : words.answered} />
      )}
      {error !== undefined && <Notice tone="failed" title={error} />}
    </Section>
  );
}

type PaymentReport = Extract<SignerRequest, { readonly kind: "payment" }>["report"];

/** Shows the recipients and amounts, as verified from the transaction itself. */
function Report({ balances, fee, tombstoneBlock }: PaymentReport) {
  const { network, people } = useSession();
  const money = (value: bigint, tokenId: bigint) => <Money value={value} token={tokenOf(network, tokenId)} />;
  return (
    <div>
      <h3>{words.asksPayment}</h3>
      <Facts
        isText
        facts={[
          ...balances.flatMap(({ entity, tokenId, value }) => {
            if (entity.kind === "ourself") return [];
            const hash = entity.kind === "address" ? bytesToHex(entity.addressHash) : "";
            const person = people.byAddressHash(hash);
            return [
              {
                name: words.to,
                value:
                  entity.kind === "swap" ? (
                    words.someSwap
                  ) : person !== undefined ? (
                    <strong>{person.name}</strong>
                  ) : (
                    <>
                      <span class="small">{words.unknownAddress}</span>
                      <Code value={hash} copy={false} />
                    </>
                  ),
              },
              { name: words.amount, value: <strong>{money(value, tokenId)}</strong> },
            ];
          }),
          // A payment to the account's own address has no other recipient.
          balances.some(({ entity }) => entity.kind !== "ourself")
            ? undefined
            : { name: words.to, value: words.yourself },
          { name: words.fee, value: money(fee.value, fee.tokenId) },
          ...balances
            .filter(({ entity }) => entity.kind === "ourself")
            .map(({ tokenId, value }) => ({ name: words.leaves, value: money(-value, tokenId) })),
          { name: words.until, value: number(tombstoneBlock) },
        ]}
      />
    </div>
  );
}
