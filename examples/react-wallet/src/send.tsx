import type { PageWallet } from "@mobilecoin-ts/client/worker";
import { type SyntheticEvent, useState } from "react";
import { PaymentStatus } from "./payment-status";
import { Problem } from "./problem";
import { ReviewDialog } from "./review-dialog";
import { useReview } from "./use-review";

/** Shows the unfinished payments above the form, so that the user sees them before sending another. */
export function Send({ wallet, unfinished }: { wallet: PageWallet; unfinished: readonly string[] }) {
  const [to, setTo] = useState("");
  const [amount, setAmount] = useState("");
  // The payment that the user last sent or canceled stays on the screen with its result.
  const [latestId, setLatestId] = useState<string>();
  const { review, error, isLoading, isRetry, open, close } = useReview();
  const ids =
    latestId === undefined || unfinished.includes(latestId) ? unfinished : [latestId, ...unfinished];

  function clear() {
    setTo("");
    setAmount("");
  }
  function submit(event: SyntheticEvent) {
    event.preventDefault();
    const payee = { to: to.trim(), amount: `${amount.trim()} MOB` };
    open((signal) => wallet.review(payee, { signal }));
  }
  return (
    <>
      {ids.length > 0 && (
        <section>
          {ids.map((id) => (
            <PaymentStatus
              key={id}
              wallet={wallet}
              id={id}
              onReview={(load) => open(() => load(), { isRetry: true })}
              onCancel={() => setLatestId(id)}
              onDismiss={id === latestId ? () => setLatestId(undefined) : undefined}
            />
          ))}
          {isRetry && <Problem error={error} />}
        </section>
      )}
      <form onSubmit={submit}>
        <h2>Send</h2>
        <label>
          Address
          <input
            required
            autoComplete="off"
            readOnly={isLoading}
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
            readOnly={isLoading}
            value={amount}
            onChange={(event) => setAmount(event.target.value)}
          />
        </label>
        {!isRetry && <Problem error={error} />}
        <div className="buttons">
          <button type="submit" disabled={isLoading}>
            {isLoading ? "Checking…" : "Review"}
          </button>
          {/* A review can take long, because it waits if a pending payment has reserved the funds. */}
          {isLoading && (
            <button type="button" onClick={close}>
              Stop
            </button>
          )}
        </div>
      </form>
      {review && (
        <ReviewDialog
          review={review}
          onSent={() => {
            setLatestId(review.id);
            if (!isRetry) clear();
          }}
          onClose={close}
        />
      )}
    </>
  );
}
