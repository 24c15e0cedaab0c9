import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { SignerRequest } from "@mobilecoin-ts/sdk";
import {
  Button,
  Code,
  Facts,
  amount as formatAmount,
  HoldButton,
  Money,
  Notice,
  number,
  Section,
} from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { saveFile } from "../../browser/save-file.ts";
import { ConfirmPassword } from "../../credentials/confirm-password.tsx";
import { useCheckedText } from "../../errors/use-checked-text.ts";
import { useTask } from "../../errors/use-task.ts";
import { estimateDuration } from "../../payments/block-time.ts";
import { tokenOf, useAccount, useSession } from "../../session/index.ts";
import { needsPassword } from "../../spend/needs-password.ts";
import { FileField } from "../file-field.tsx";
import { messages } from "./messages.ts";
import { outflowsOf } from "./outflows.ts";

/** Shows a request file from a view-only wallet and creates the response. */
export function SignRequest() {
  const { wallet } = useAccount();
  const { text, result, setText, check } = useCheckedText<SignerRequest | "invalid">();
  const read = async (next: string) => {
    setText(next);
    if (next.trim() !== "") await check(() => wallet.readSignerRequest(next).catch(() => "invalid" as const));
  };
  return (
    <Section title={messages.sign}>
      <p>{messages.signText}</p>
      <FileField
        label={messages.requestFile}
        hint={messages.fileHint}
        choose={messages.chooseFile}
        accept=".json,application/json"
        value={text}
        error={result === "invalid" && messages.invalidRequest}
        onInput={(next) => void read(next)}
      />
      {typeof result === "object" && <Respond key={text} text={text} request={result} />}
    </Section>
  );
}

/** Shows the summary of a request file's text, and creates the response. */
function Respond({ text, request }: { readonly text: string; readonly request: SignerRequest }) {
  const { wallet } = useAccount();
  const { network, settings } = useSession();
  const [isDone, setDone] = useState(false);
  const [isConfirming, setConfirming] = useState(false);
  const { isBusy, run, error } = useTask();
  const respond = async () => {
    saveFile("signer-response.json", await wallet.fulfillSignerRequest(text));
    setDone(true);
  };
  const isLarge =
    request.kind === "payment" &&
    [...outflowsOf(request)].some(([tokenId, amount]) =>
      needsPassword({ amount }, tokenOf(network, tokenId), settings.values.value.passwordThreshold),
    );
  return (
    <>
      {request.kind === "keyImages" && (
        <Notice
          title={messages.syncRequest(number(request.outputs))}
          action={
            <Button icon="download" busy={isBusy} onClick={() => void run(respond)}>
              {messages.downloadResponse}
            </Button>
          }
        >
          {messages.syncRequestText}
        </Notice>
      )}
      {request.kind === "payment" && (
        <div class="stack">
          <Report {...request.report} />
          {request.unusualOutputs.map(({ subaddress, amount }, index) => (
            <Notice key={index} tone="failed" title={messages.unusualOutput(`${subaddress}`)}>
              {messages.unusualOutputText(formatAmount(amount.value, tokenOf(network, amount.tokenId)))}
            </Notice>
          ))}
          {!isDone && (
            <div class="settings-narrow">
              <HoldButton busy={isBusy} onConfirm={() => (isLarge ? setConfirming(true) : void run(respond))}>
                {messages.holdToSign}
              </HoldButton>
            </div>
          )}
        </div>
      )}
      {isDone && (
        <Notice tone="good" title={request.kind === "payment" ? messages.signed : messages.responseSaved} />
      )}
      {error !== undefined && <Notice tone="failed" title={error} />}
      {isConfirming && (
        <ConfirmPassword
          reason={messages.signReason}
          onConfirm={respond}
          onClose={() => setConfirming(false)}
        />
      )}
    </>
  );
}

type PaymentReport = Extract<SignerRequest, { readonly kind: "payment" }>["report"];

/** Shows the recipients and amounts, as verified from the transaction itself. */
function Report({ balances, fee, tombstoneBlock }: PaymentReport) {
  const { network, people } = useSession();
  const view = useAccount().view.value;
  // A signer that is offline does not know the current block.
  const blocksLeft = view.syncStatus.state === "current" ? tombstoneBlock - 1n - (view.blockIndex ?? 0n) : 0n;
  const money = (value: bigint, tokenId: bigint) => <Money value={value} token={tokenOf(network, tokenId)} />;
  return (
    <div>
      <h3>{messages.review}</h3>
      <Facts
        isText
        facts={[
          ...balances.flatMap(({ entity, tokenId, value }) => {
            if (entity.kind === "ourself") return [];
            const hash = entity.kind === "address" ? bytesToHex(entity.addressHash) : "";
            const contact = people.byAddressHash(hash);
            return [
              {
                name: messages.to,
                value:
                  entity.kind === "swap" ? (
                    messages.swap
                  ) : contact !== undefined ? (
                    <strong translate={false}>{contact.name}</strong>
                  ) : (
                    <>
                      <span class="small">{messages.unknownRecipient}</span>
                      <Code value={hash} copy={false} />
                    </>
                  ),
              },
              { name: messages.amount, value: <strong>{money(value, tokenId)}</strong> },
            ];
          }),
          // A payment to the account's own address has no other recipient.
          balances.some(({ entity }) => entity.kind !== "ourself")
            ? undefined
            : { name: messages.to, value: messages.thisAccount },
          { name: messages.fee, value: money(fee.value, fee.tokenId) },
          ...balances
            .filter(({ entity }) => entity.kind === "ourself")
            .map(({ tokenId, value }) => ({ name: messages.total, value: money(-value, tokenId) })),
          { name: messages.expiry, value: number(tombstoneBlock) },
          blocksLeft > 0n
            ? { name: messages.timeLeft, value: estimateDuration(blocksLeft, view) }
            : undefined,
        ]}
      />
    </div>
  );
}
