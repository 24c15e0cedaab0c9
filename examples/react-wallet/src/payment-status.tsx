import { usePayment } from "@mobilecoin-ts/client/react";
import { formatAmount, type PageWallet, type PaymentView, type Review } from "@mobilecoin-ts/client/worker";
import { useState } from "react";
import { Problem } from "./problem";
import { shortenAddress } from "./review-dialog";

const STATUSES = {
  absent: ["Not sent from this browser", ""],
  pending: ["Pending", "The network has not confirmed it yet."],
  unknown: ["Not confirmed", "It may still go through. Trying it again cannot pay twice."],
  unpaid: ["Not paid", ""],
  cancelling: ["Canceling", "It may still go through."],
  cancelled: ["Canceled", ""],
  paid: ["Paid", ""],
} satisfies Record<PaymentView["status"], [label: string, hint: string]>;

interface PaymentStatusProps {
  wallet: PageWallet;
  id: string;
  onReview: (load: () => Promise<Review>) => void;
  onCancel: () => void;
  onDismiss: (() => void) | undefined;
}

export function PaymentStatus({ wallet, id, onReview, onCancel, onDismiss }: PaymentStatusProps) {
  const payment = usePayment(wallet, id);
  const [failure, setFailure] = useState<{ error: unknown; during: PaymentView }>();
  if (payment === undefined) return null;
  const { status, amount, recipients, error } = payment;
  const { review, cancel } = payment.actions;
  const [label, hint] = STATUSES[status];

  const askToCancel = () => {
    if (!confirm("Cancel this payment? That may cost one network fee, and it may go through first.")) return;
    onCancel();
    cancel?.().catch((error: unknown) => setFailure({ error, during: payment }));
  };
  // A newer view explains the payment better than a failed cancellation does.
  const problem = failure?.during === payment ? failure.error : error;
  return (
    <article aria-label="Payment">
      <header>
        <b role="status" className={status}>
          {label}
        </b>
        {amount && <b translate="no">{formatAmount(amount)}</b>}
      </header>
      {recipients.map((code) => (
        <small key={code}>
          <span>To</span> <span translate="no">{shortenAddress(code)}</span>
        </small>
      ))}
      {hint && <p>{hint}</p>}
      <Problem error={problem} />
      <div className="buttons">
        {review && (
          <button type="button" onClick={() => onReview(review)}>
            Try again
          </button>
        )}
        {cancel && status !== "cancelling" && (
          <button type="button" onClick={askToCancel}>
            Cancel payment
          </button>
        )}
        {onDismiss && !review && !cancel && status !== "pending" && (
          <button type="button" onClick={onDismiss}>
            Done
          </button>
        )}
      </div>
    </article>
  );
}
