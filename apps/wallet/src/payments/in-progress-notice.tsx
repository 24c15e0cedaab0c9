import { amount, LinkButton, Notice } from "@mobilecoin-ts/ui";
import { type PagePayment, tokenOf, useAccount, useSession } from "../session/index.ts";
import { messages } from "./messages.ts";
import { statusPath } from "./status.ts";
import { usePayee } from "./use-payee.ts";

interface InProgressNoticeProps {
  /** The recipient's short address hash, in hex. */
  readonly addressHash: string;
}

/** Warns about each earlier payment to a recipient that can still be confirmed, so that the user does not pay twice. */
export function InProgressNotice({ addressHash }: InProgressNoticeProps) {
  const open = useAccount().view.value.outbox.filter(({ status }) => status.state !== "void");
  return (
    <>
      {open.map((payment) => (
        <EarlierPayment key={payment.id} payment={payment} addressHash={addressHash} />
      ))}
    </>
  );
}

function EarlierPayment({ payment, addressHash }: InProgressNoticeProps & { readonly payment: PagePayment }) {
  const { network } = useSession();
  if (usePayee(payment)?.addressHash !== addressHash) return null;
  return (
    <Notice
      tone="lagging"
      title={messages.earlierPayment}
      action={<LinkButton to={statusPath(payment.id)}>{messages.viewPayment}</LinkButton>}
    >
      {messages.earlierPaymentText(amount(payment.amount, tokenOf(network, payment.tokenId)))}
    </Notice>
  );
}
