import type { Amount } from "@mobilecoin-ts/sdk/worker";
import { LinkButton, Notice } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { useMaskableAmount } from "../masking/hidden-amounts.ts";
import { type PagePayment, tokenOf, useOpenAccounts, useSession } from "../session/index.ts";
import { isDismissible } from "../session/payment-journal.ts";
import type { SpendIntent } from "../session/payments/spend-intents.ts";
import { statusPath } from "../session/payments/status-path.ts";
import { useUnjournaled } from "../session/payments/use-intents.ts";
import type { OpenAccount } from "../session/session.ts";
import { messages } from "./messages.ts";
import { usePayee } from "./use-payee.ts";

export interface InProgressNoticeProps {
  /** The recipient's short address hash, in hex. */
  readonly addressHash: string;
  /** The payment under review, if any. */
  readonly order?: (Amount & { readonly id?: string }) | undefined;
}

/** Warns about every account's open and just confirmed payments to a recipient, so that the user does not pay twice. */
export function InProgressNotice(props: InProgressNoticeProps) {
  return (
    <>
      {useOpenAccounts().map((account) => (
        <AccountPayments key={account.id} {...props} account={account} />
      ))}
    </>
  );
}

function AccountPayments({
  account,
  addressHash,
  order,
}: InProgressNoticeProps & { readonly account: OpenAccount }) {
  const { network, account: current } = useSession();
  const amount = useMaskableAmount();
  // A warning stays for as long as its page is open, because the user may return to that tab much later.
  const [openedAt] = useState(Date.now);
  const view = account.view.value;
  const source = account.id === current.value.id ? "" : ` ${messages.fromAccount(account.name)}`;
  const earlier = new Set([
    ...useUnjournaled(account).filter(({ id, isRunning }) => isRunning && id !== order?.id),
    ...view.outbox.filter((payment) => !isDismissible(payment)),
  ]);
  return (
    <>
      {[...earlier].map((payment) => (
        <EarlierPayment key={payment.id} payment={payment} addressHash={addressHash} source={source} />
      ))}
    </>
  );
}

interface EarlierPaymentProps extends InProgressNoticeProps {
  readonly payment: PagePayment | SpendIntent;
  /** The sentence that names the payment's account. It is empty for the current account. */
  readonly source: string;
}

function EarlierPayment({ payment, addressHash, source }: EarlierPaymentProps) {
  const { network } = useSession();
  const amount = useMaskableAmount();
  if (usePayee(payment)?.addressHash !== addressHash) return null;
  if (payment.amount === undefined || payment.tokenId === undefined) return null;
  const state = "status" in payment ? payment.status.state : undefined;
  const value = amount(payment.amount, tokenOf(network, payment.tokenId));
  return (
    <Notice
      tone="lagging"
      title={state === "paid" ? messages.justPaid : messages.earlierPayment}
      action={state && <LinkButton to={statusPath(payment.id)}>{messages.viewPayment}</LinkButton>}
    >
      {state === "paid" ? messages.justPaidText(value) : messages.earlierPaymentText(value)}
      {source}
    </Notice>
  );
}
