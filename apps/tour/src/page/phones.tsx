import { amount, Button, Initial, Money } from "@mobilecoin-ts/ui";
import type { ComponentChildren } from "preact";
import { AMOUNT, type Progress } from "../payment/progress.ts";
import type { Tour } from "../payment/tour.ts";
import type { Owner } from "../phones/phone.ts";
import { STEP_TEXTS } from "./step-texts.ts";
import { formatSeconds, MOB } from "./values.tsx";
import "./phones.css";

interface PhoneProps {
  readonly tour: Tour;
  /** The progress of each payment, oldest first. */
  readonly payments: readonly Progress[];
}

export function AlicePhone({ tour, payments }: PhoneProps) {
  const bubbles = payments.map(
    ({ transaction, isPaid, failure }, position) =>
      transaction !== undefined && (
        <li key={position} class="bubble bubble-own bubble-payment">
          <span class="quiet">To Bob</span>
          <strong class={isPaid ? "good" : "quiet"}>
            {isPaid ? "Paid" : failure === undefined ? "Pending" : "Unconfirmed"}
          </strong>
          <Money value={AMOUNT} token={MOB} size="large" />
          {transaction.fee !== undefined && <span class="quiet">Fee {amount(transaction.fee, MOB)}</span>}
        </li>
      ),
  );
  return (
    <PhoneFrame owner="Alice" balance={tour.session.value?.alice.balance.value} bubbles={bubbles}>
      <p class="quiet small" role="status">
        {describeAlice(tour, payments.at(-1))}
      </p>
      <Button kind="main" full busy={tour.isSending.value} onClick={() => tour.send()}>
        Send {amount(AMOUNT, MOB)}
      </Button>
    </PhoneFrame>
  );
}

function describeAlice(tour: Tour, latest: Progress | undefined): string {
  const balance = tour.session.value?.alice.balance.value;
  if (balance === undefined) return "Opening both wallets…";
  if (latest?.faucetError !== undefined) return `Waiting for the faucet: ${latest.faucetError}`;
  if (latest?.problem !== undefined && latest.failure === undefined)
    return `The payment is waiting: ${latest.problem.message}`;
  const awaited = latest?.funding && STEP_TEXTS[latest.funding];
  if (awaited) return `The faucet is paying Alice. Waiting for ${awaited.service ?? awaited.name}…`;
  if (balance < AMOUNT) return "The faucet gives Alice test coins when you press Send.";
  return "This phone builds and signs the payment. Its keys never leave it.";
}

export function BobPhone({ tour, payments }: PhoneProps) {
  const bubbles = payments.map(
    ({ received }, position) =>
      received !== undefined && (
        <li key={position} class="bubble bubble-payment">
          <span class="quiet">From Alice</span>
          <strong class="good">Received</strong>
          <Money value={received} token={MOB} sign="always" size="large" />
          <span class="quiet">Receipt verified</span>
        </li>
      ),
  );
  const time = payments.at(-1)?.times.view ?? undefined;
  return (
    <PhoneFrame owner="Bob" balance={tour.session.value?.bob.balance.value} bubbles={bubbles}>
      <p class="quiet small" role="status">
        {time === undefined ? (
          "This phone never downloads the ledger. Fog finds its payments."
        ) : (
          <>
            <strong class="phone-time good">{formatSeconds(time)}</strong> until Bob had the payment
          </>
        )}
      </p>
    </PhoneFrame>
  );
}

interface PhoneFrameProps {
  readonly owner: Owner;
  readonly balance: bigint | undefined;
  readonly bubbles: ComponentChildren;
  /** The content below the chat. */
  readonly children: ComponentChildren;
}

function PhoneFrame({ owner, balance, bubbles, children }: PhoneFrameProps) {
  const contact = owner === "Alice" ? "Bob" : "Alice";
  const classOf = (author: Owner) => (author === owner ? "bubble bubble-own" : "bubble");
  return (
    <section class="phone" data-owner={owner} aria-label={`${owner}’s phone`}>
      <div class="phone-balance">
        <h2>{owner}’s phone</h2>
        {balance !== undefined && <Money value={balance} token={MOB} size="large" />}
      </div>
      <p class="phone-contact">
        <Initial name={contact} />
        <strong>{contact}</strong>
      </p>
      <div class="phone-chat">
        <ol>
          <li class={classOf("Alice")}>Thanks for dinner. What do I owe you?</li>
          <li class={classOf("Bob")}>Your half is {amount(AMOUNT, MOB)}.</li>
          {bubbles}
        </ol>
      </div>
      <div class="phone-footer">{children}</div>
    </section>
  );
}
