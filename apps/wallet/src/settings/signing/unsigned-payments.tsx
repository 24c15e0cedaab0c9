import { Button, LinkButton, Notice, Section } from "@mobilecoin-ts/ui";
import { saveFile } from "../../browser/save-file.ts";
import { useTask } from "../../errors/use-task.ts";
import { useMaskableAmount } from "../../masking/hidden-amounts.ts";
import { type PagePayment, tokenOf, useAccount, useSession } from "../../session/index.ts";
import { statusPath } from "../../session/payments/status-path.ts";
import { messages } from "./messages.ts";

/** Lists payments that are awaiting a signature, or are signed and ready to send. */
export function UnsignedPayments() {
  const prepared = [...useAccount().view.value.payments.values()].filter(
    ({ status }) => status.state === "unsigned" || status.state === "prepared",
  );
  if (prepared.length === 0) return null;
  return (
    <Section title={messages.prepared}>
      {prepared.map((payment) => (
        <PreparedPayment key={payment.id} payment={payment} />
      ))}
    </Section>
  );
}

function PreparedPayment({ payment }: { readonly payment: PagePayment }) {
  const { network } = useSession();
  const { payments } = useAccount();
  const { run, error } = useTask();
  const amount = useMaskableAmount();
  const total = amount(payment.amount, tokenOf(network, payment.tokenId));
  const isSigned = payment.status.state === "prepared";
  const download = async () => saveFile("signing-request.json", await payment.signingRequest());
  return (
    <div class="stack stack-close prepared-payment">
      <strong>{isSigned ? messages.readyToSend(total) : messages.awaitingSignature(total)}</strong>
      <div class="button-row">
        {isSigned ? (
          <LinkButton kind="main" to={statusPath(payment.id)}>
            {messages.reviewAndSend}
          </LinkButton>
        ) : (
          <Button icon="download" onClick={() => void run(download)}>
            {messages.downloadRequest}
          </Button>
        )}
        <Button kind="quiet" onClick={() => void run(() => payments.discard(payment.id))}>
          {messages.cancelPayment}
        </Button>
      </div>
      {error !== undefined && <Notice tone="failed" title={error} />}
    </div>
  );
}
