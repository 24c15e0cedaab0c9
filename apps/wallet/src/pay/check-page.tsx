import {
  amount as amountText,
  Button,
  Facts,
  HoldButton,
  LinkButton,
  Money,
  Notice,
  Page,
  Section,
} from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { tokenOf, useAccount, useSession } from "../session/index.ts";
import { Learners } from "./learners.tsx";
import { needsPassphrase } from "./needs-passphrase.ts";
import { PassphraseSheet } from "./passphrase-sheet.tsx";
import type { Check } from "./pay-flow.ts";
import { PayeeHead } from "./payee-head.tsx";
import { words } from "./words.ts";
import "./check-page.css";

export interface CheckPageProps {
  readonly check: Check;
  readonly onPay: () => void;
  /** Requests a new quote. */
  readonly onAgain: () => void;
}

/** Shows all of a payment's details on one screen for review. */
export function CheckPage({ check, onPay, onAgain }: CheckPageProps) {
  const { order, state } = check;
  const { network, settings } = useSession();
  const { balances } = useAccount().view.value;
  const [isAsked, setAsked] = useState(false);
  const token = tokenOf(network, order.tokenId);
  const amount = amountText(order.amount, token);
  const { isBurn } = order.payee;
  const quote = state.is === "ready" ? state.quote : undefined;
  const total = balances.get(order.tokenId)?.total;
  const left = quote === undefined || total === undefined ? undefined : total - quote.total;
  const money = (value: bigint | undefined) =>
    value === undefined ? <span class="check-unknown">…</span> : <Money value={value} token={token} />;
  const { askAgainFrom, hidesBalances } = settings.values.value;
  return (
    <Page title={words.check} back="/pay/amount">
      <div class="check-head">
        <Money value={order.amount} token={token} size="balance" />
        <PayeeHead payee={order.payee} />
      </div>
      {state.is === "failed" ? (
        <Notice
          tone="failed"
          title={words.notPaid}
          action={
            state.reason === "notEnough" ? (
              <LinkButton to="/pay/amount">{words.changeAmount}</LinkButton>
            ) : (
              <Button onClick={onAgain}>{words.again}</Button>
            )
          }
        >
          {words.nothingLeft} {words.failures[state.reason]}
        </Notice>
      ) : (
        <Facts
          facts={[
            { name: words.fee, value: money(quote?.fee) },
            { name: words.total, value: money(quote?.total) },
            hidesBalances ? undefined : { name: words.left, value: money(left) },
            order.note === "" ? undefined : { name: words.note, value: order.note },
          ]}
        />
      )}
      <Section title={words.whoLearns}>
        <Learners payee={order.payee} />
      </Section>
      {state.is !== "failed" && (
        <div class="check-action">
          <HoldButton
            kind={isBurn ? "danger" : "main"}
            disabled={state.is !== "ready"}
            onConfirm={() => (needsPassphrase(order, token, askAgainFrom) ? setAsked(true) : onPay())}
          >
            {isBurn ? words.holdToBurn(amount) : words.hold(amount)}
          </HoldButton>
        </div>
      )}
      {isAsked && <PassphraseSheet onClose={() => setAsked(false)} onRight={onPay} />}
    </Page>
  );
}
