import { Button, go, Icon, Money, number, Page } from "@mobilecoin-ts/ui";
import { tokenOf, useSession } from "../session/index.ts";
import type { Outcome, Result } from "./pay-flow.ts";
import { PayeeHead } from "./payee-head.tsx";
import { words } from "./words.ts";
import "./result-page.css";

export interface ResultPageProps {
  readonly result: Result;
  readonly onAgain: () => void;
  readonly onDismiss: () => void;
}

/** Shows a payment's outcome until the user dismisses it. */
export function ResultPage({ result: { order, outcome }, onAgain, onDismiss }: ResultPageProps) {
  const { network } = useSession();
  const { icon, tone, text, ...told } = toldOutcome(outcome);
  const title = outcome.state === "paid" && order.payee.isBurn ? words.burnt : told.title;
  const isOver = outcome.state !== "leaving";
  return (
    <Page title={title} hideTitle>
      <div class={`result result-${tone}`}>
        <p class="result-state" role="status">
          <Icon name={icon} size={24} />
          {title}
        </p>
        <Money value={order.amount} token={tokenOf(network, order.tokenId)} size="balance" />
        <PayeeHead payee={order.payee} />
        {order.note !== "" && <p class="quiet">{order.note}</p>}
        <p>{text}</p>
      </div>
      {isOver && (
        <div class="result-actions">
          {outcome.state === "notPaid" && (
            <Button kind="main" full onClick={onAgain}>
              {words.again}
            </Button>
          )}
          <Button
            kind={outcome.state === "notPaid" ? "plain" : "main"}
            full
            onClick={() => {
              onDismiss();
              go("/");
            }}
          >
            {outcome.state === "notPaid" ? words.leaveIt : words.done}
          </Button>
          {outcome.state !== "notPaid" && (
            <Button kind="quiet" full onClick={onDismiss}>
              {words.payAnother}
            </Button>
          )}
        </div>
      )}
    </Page>
  );
}

function toldOutcome(outcome: Outcome) {
  switch (outcome.state) {
    case "leaving":
      return { title: words.leaving, icon: "pay", tone: "plain", text: words.leavingAdvice } as const;
    case "underWay":
      return { title: words.underWay, icon: "pay", tone: "plain", text: words.underWayAdvice } as const;
    case "paid": {
      const text = words.inBlock(number(outcome.blockIndex));
      return { title: words.paid, icon: "check", tone: "good", text } as const;
    }
    case "notPaid": {
      const reason = outcome.reason === "interrupted" ? words.interrupted : words.failures[outcome.reason];
      const text = `${words.nothingLeft} ${reason}`;
      return { title: words.notPaid, icon: "warning", tone: "failed", text } as const;
    }
    case "unknown":
      return { title: words.unknown, icon: "clock", tone: "lagging", text: words.unknownAdvice } as const;
  }
}
