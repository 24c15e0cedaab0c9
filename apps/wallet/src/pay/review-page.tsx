import {
  amount as amountText,
  Button,
  Facts,
  Fold,
  HoldButton,
  LinkButton,
  Money,
  Notice,
  Page,
} from "@mobilecoin-ts/ui";
import { DevicePrompt } from "../ledger-device/device-prompt.tsx";
import { messages as deviceMessages } from "../ledger-device/messages.ts";
import { tokenOf, useAccount, useSession } from "../session/index.ts";
import { FiatValue } from "../settings/rates/fiat-value.tsx";
import { messages } from "./messages.ts";
import { usePasswordGate } from "./password-gate.tsx";
import type { Check } from "./pay-flow.ts";
import { PayeeHead } from "./payee-head.tsx";
import { PrivacySummary } from "./privacy-summary.tsx";
import { RepeatWarning } from "./repeat-warning.tsx";
import "./actions.css";
import "./review-page.css";

export interface ReviewPageProps {
  readonly check: Check;
  readonly onPay: () => void;
  /** Requests a new quote. */
  readonly onAgain: () => void;
}

/** Shows all of a payment's details on one screen for review. */
export function ReviewPage({ check, onPay, onAgain }: ReviewPageProps) {
  const { order, state } = check;
  const { network, settings } = useSession();
  const { view, code, isLedgerDevice } = useAccount();
  const token = tokenOf(network, order.tokenId);
  const gate = usePasswordGate(order.amount, token, onPay);
  const amount = amountText(order.amount, token);
  const { isBurn } = order.payee;
  const quote = state.is === "ready" ? state.quote : undefined;
  const total = view.value.balances.get(order.tokenId)?.total;
  const returned = order.payee.address === code ? order.amount : 0n;
  const remaining = quote === undefined || total === undefined ? undefined : total - quote.total + returned;
  const money = (value: bigint | undefined) =>
    value === undefined ? <span class="review-unknown">…</span> : <Money value={value} token={token} />;
  const { hidesBalances } = settings.values.value;
  return (
    <Page title={messages.review} back="/pay/amount">
      <div class="review-head">
        <Money value={order.amount} token={token} size="balance" />
        <FiatValue value={order.amount} tokenId={order.tokenId} />
      </div>
      <PayeeHead payee={order.payee} />
      <RepeatWarning payee={order.payee} />
      {isBurn && <Notice tone="warning" title={messages.burnWarning} />}
      {state.is === "failed" ? (
        <Notice
          tone="failed"
          title={isLedgerDevice ? deviceMessages.notSent : messages.cannotPrepare}
          action={
            state.reason === "notEnough" ? (
              <LinkButton to="/pay/amount">{messages.changeAmount}</LinkButton>
            ) : (
              <Button onClick={onAgain}>{messages.tryAgain}</Button>
            )
          }
        >
          {messages.failures[state.reason]}
        </Notice>
      ) : (
        <Facts
          facts={[
            { name: messages.fee, value: money(quote?.fee) },
            { name: messages.total, value: <strong>{money(quote?.total)}</strong> },
            hidesBalances ? undefined : { name: messages.remaining, value: money(remaining) },
            order.redemption.trim() === ""
              ? undefined
              : { name: messages.redemption, value: order.redemption },
            order.note === "" ? undefined : { name: messages.note, value: order.note },
          ]}
        />
      )}
      <Fold title={messages.privacy}>
        <PrivacySummary payee={order.payee} />
      </Fold>
      {state.is !== "failed" && isLedgerDevice && (
        <div class="sticky-action stack stack-close">
          <DevicePrompt />
          <Button
            kind={isBurn ? "danger" : "main"}
            full
            disabled={quote === undefined}
            busy={check.isSigning}
            onClick={gate.confirm}
          >
            {deviceMessages.confirm}
          </Button>
        </div>
      )}
      {state.is !== "failed" && !isLedgerDevice && (
        <div class="sticky-action">
          <HoldButton kind={isBurn ? "danger" : "main"} disabled={!check.isPrepared} onConfirm={gate.confirm}>
            {isBurn ? messages.holdToBurn(amount) : messages.holdToSend(amount)}
          </HoldButton>
        </div>
      )}
      {gate.prompt}
    </Page>
  );
}
