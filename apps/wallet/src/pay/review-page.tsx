import { amount as amountText, Button, Facts, Money, Notice, Page } from "@mobilecoin-ts/ui";
import { isShortfall } from "../errors/transfers/failure.ts";
import { DevicePrompt } from "../ledger-device/device-prompt.tsx";
import { messages as deviceMessages } from "../ledger-device/messages.ts";
import { UnverifiedFunds } from "../ledger-device/unverified-funds.tsx";
import { FiatValue } from "../prices/fiat-value.tsx";
import { isRequestedAmount } from "../recipients/payee.ts";
import { tokenOf, useAccount, useSession } from "../session/index.ts";
import { useAccountFact } from "../spend/account-fact.tsx";
import { PrivacySection } from "../spend/privacy-section.tsx";
import { RepeatWarning } from "../spend/repeat-warning.tsx";
import { ConfirmButton, ReviewFacts } from "../spend/review-parts.tsx";
import type { ShownReview } from "../spend/use-spend-review.ts";
import { ExpiryWarning } from "./expiry-warning.tsx";
import { messages } from "./messages.ts";
import type { Order } from "./pay-flow.ts";
import { PayeeHead } from "./payee-head.tsx";
import { PayeeNotices } from "./payee-notices.tsx";
import { ReturnLink } from "./return-link/return-link.tsx";
import { SyncNotice } from "./sync-notice.tsx";
import "./actions.css";
import "./review-page.css";

export interface ReviewPageProps {
  readonly order: Order;
  readonly review: ShownReview;
  /** Opens the amount page. */
  readonly onBack: () => void;
}

/** Shows all of a payment's details on one screen for review. */
export function ReviewPage({ order, review, onBack }: ReviewPageProps) {
  const { state } = review;
  const { network } = useSession();
  const { code, isLedgerDevice } = useAccount();
  const account = useAccountFact();
  const token = tokenOf(network, order.tokenId);
  const amount = amountText(order.amount, token);
  const { isBurn, asked } = order.payee;
  const requested =
    asked?.amount === undefined ? undefined : amountText(asked.amount, tokenOf(network, asked.tokenId));
  const outcome =
    state.is === "failed" && review.wasConfirmed && !isLedgerDevice
      ? { "data-payment-id": order.id, "data-status": "error" }
      : {};
  const hold = isBurn ? messages.holdToBurn(amount) : messages.holdToSend(amount);
  return (
    <Page title={messages.review} back="/pay/amount" onBack={onBack}>
      <div class="review-head" data-order-id={order.id} {...outcome}>
        <Money value={order.amount} token={token} size="balance" />
        <FiatValue value={order.amount} tokenId={order.tokenId} />
      </div>
      <PayeeHead payee={order.payee} />
      {account && <Facts facts={[account]} />}
      <RepeatWarning
        repeats={review.repeats}
        state={state}
        to={order.payee}
        requestAction={order.returnUrl && <ReturnLink url={order.returnUrl} />}
      />
      {state.is !== "sending" && <ExpiryWarning payee={order.payee} />}
      {requested !== undefined && !isRequestedAmount(order.payee, order.amount, order.tokenId) && (
        <Notice tone="warning" title={messages.amountChanged}>
          {messages.amountChangedAdvice(requested, amount)}
        </Notice>
      )}
      <PayeeNotices payee={order.payee} returnUrl={order.returnUrl} />
      <ReviewFacts
        review={review}
        hidesAccount
        pays={{ value: order.amount, tokenId: order.tokenId, isToSelf: order.payee.address === code }}
        failed={(review.outcome ?? "unpaid") === "unpaid" ? deviceMessages.notSent : messages.actionFailed}
        facts={[
          order.redemption.trim() === "" ? undefined : { name: messages.redemption, value: order.redemption },
          order.note === "" || order.note === asked?.note
            ? undefined
            : { name: messages.note, value: order.note },
        ]}
      />
      {state.is !== "sending" && <UnverifiedFunds />}
      <SyncNotice failure={state.is === "failed" ? state.reason : undefined} />
      <PrivacySection action={isBurn ? "burn" : "pay"} fogHost={order.payee.fogHost} />
      <div class="sticky-action stack stack-close">
        {isLedgerDevice && <DevicePrompt />}
        {state.is === "failed" && isShortfall(state.reason) ? (
          <Button onClick={onBack}>{messages.changeAmount}</Button>
        ) : (
          <ConfirmButton
            review={review}
            kind={isBurn ? "danger" : "main"}
            label={isLedgerDevice ? deviceMessages.confirm : hold}
            isClick={isLedgerDevice}
          />
        )}
      </div>
    </Page>
  );
}
