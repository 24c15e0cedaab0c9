import { usePayment } from "@mobilecoin-ts/client/react";
import {
  createIdempotencyKey,
  describeError,
  formatAmount,
  type PageWallet,
  type Payment,
} from "@mobilecoin-ts/client/worker";
import { useState } from "react";

const STATUSES = {
  idle: "",
  pending: "Sending…",
  paid: "Confirmed. The recipient has been paid.",
  unknown: "This payment may still go through. Retrying it cannot pay twice.",
  unpaid: "Not paid. No funds have moved.",
};

const REPEAT = "Not sent, because you have just sent an equal payment. Check your activity first.";

export function Send({ wallet }: { wallet: PageWallet }) {
  const { status, payment, error, pay, retry, reset } = usePayment(wallet);
  const [to, setTo] = useState("");
  const [amount, setAmount] = useState("");
  const isEditable = status === "idle" || status === "unpaid";
  // The wallet rejects an equal payment for ten minutes, in case it is an accident. A new key pays again on purpose.
  const isRepeat =
    status === "unknown" && error !== undefined && "code" in error && error.code === "RepeatedPayment";
  const payee = { to: to.trim(), amount: `${amount.trim()} MOB` };
  function startAnother() {
    setTo("");
    setAmount("");
    reset();
  }
  return (
    <form action={() => pay(payee)}>
      <h2>Send</h2>
      {(isEditable || !payment) && (
        <>
          <label>
            Address
            <input
              required
              autoComplete="off"
              disabled={!isEditable}
              value={to}
              onChange={(event) => setTo(event.target.value)}
            />
          </label>
          <label>
            Amount in MOB
            <input
              required
              autoComplete="off"
              inputMode="decimal"
              disabled={!isEditable}
              value={amount}
              onChange={(event) => setAmount(event.target.value)}
            />
          </label>
        </>
      )}
      {payment && <Summary payment={payment} />}
      <p role="status">{isRepeat ? REPEAT : STATUSES[status]}</p>
      {error && !isRepeat && <Problem text={describeError(error)} />}
      <div className="buttons">
        {isEditable && <button type="submit">Send</button>}
        {isRepeat && (
          <button type="button" onClick={() => pay(payee, { idempotencyKey: createIdempotencyKey() })}>
            Pay a second time
          </button>
        )}
        {status === "unknown" && !isRepeat && (
          <button type="button" onClick={retry}>
            Retry
          </button>
        )}
        {(status === "paid" || isRepeat) && (
          <button type="button" onClick={startAnother}>
            New payment
          </button>
        )}
      </div>
    </form>
  );
}

/** Keeps a browser's translator away from the amounts in an error. The key replaces text that it has translated. */
function Problem({ text }: { text: string }) {
  const [start, ...parts] = text.split(/(\d[\d\s.]* MOB)/);
  return (
    <p key={text} role="alert">
      {start}
      {parts.map((part, index) => (
        <span key={index} translate={index % 2 === 0 ? "no" : "yes"}>
          {part}
        </span>
      ))}
    </p>
  );
}

/** Shows the stored payment, because the form is empty after a reload. */
function Summary({ payment }: { payment: Payment }) {
  const [code] = payment.recipients.map(String);
  return (
    <p>
      <span translate="no">{formatAmount(payment)}</span>
      {code && (
        <span>
          {" "}
          to <span translate="no">{`${code.slice(0, 8)}…${code.slice(-8)}`}</span>
        </span>
      )}
    </p>
  );
}
