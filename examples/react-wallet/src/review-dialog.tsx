import { formatAmount, type Review } from "@mobilecoin-ts/client/worker";
import { useEffect, useRef } from "react";
import { Problem } from "./problem";

interface ReviewDialogProps {
  review: Review;
  onSent: () => void;
  onClose: () => void;
}

export function ReviewDialog({ review, onSent, onClose }: ReviewDialogProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);

  function send() {
    // The dialog has shown any warning, and the payment's status shows any failure.
    void review.confirm({ allowRepeat: true });
    onSent();
    dialog.current?.close();
  }
  return (
    <dialog ref={dialog} aria-labelledby="review-title" onClose={onClose}>
      <section>
        <h2 id="review-title">Review</h2>
        <dl>
          <dt>To</dt>
          <dd translate="no">{shortenAddress(review.to)}</dd>
          <dt>Amount</dt>
          <dd translate="no">{formatAmount(review.amount)}</dd>
          <dt>Network fee</dt>
          <dd translate="no">{formatAmount(review.fee)}</dd>
          <dt>Total</dt>
          <dd translate="no">
            <b>{formatAmount(review.total)}</b>
          </dd>
        </dl>
        {review.note && <p>{`Note from the request: ${review.note}`}</p>}
        {review.isPaid && <p>This payment has already gone through.</p>}
        <Problem error={review.warning} />
        <div className="buttons">
          {/* The first button gets the focus, so that holding Enter in the form cannot send a payment. */}
          <button type="button" onClick={() => dialog.current?.close()}>
            {review.isPaid ? "Close" : "Not now"}
          </button>
          {!review.isPaid && (
            <button type="submit" onClick={send}>
              {review.warning ? "Send anyway" : "Send now"}
            </button>
          )}
        </div>
      </section>
    </dialog>
  );
}

export function shortenAddress(code: string): string {
  return `${code.slice(0, 8)}…${code.slice(-8)}`;
}
