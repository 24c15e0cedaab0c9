import { Button, Sheet, toast } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { type PagePayment, useAccount } from "../session/index.ts";
import { isStoppedByUser } from "../session/payments/status.ts";
import { cancelPaymentSpend } from "../spend/payment-spend.ts";
import { SpendSheet } from "../spend/spend-sheet.tsx";
import { useSpender } from "../spend/use-spend-review.ts";
import { messages } from "./messages.ts";

interface CancelPaymentProps {
  readonly payment: PagePayment;
  /** Whether the account can sign a cancellation. */
  readonly canSign: boolean;
  /** Whether the button fills its row. */
  readonly full: boolean;
}

/**
 * Renders the button for the next step of canceling a sent payment. The first step stops the payment, and the second
 * pays for its cancellation. The user opens each sheet, so that a double tap on the first cannot approve the fee.
 * The first step needs no connection, password or device, so a view-only account can take it too.
 */
export function CancelPayment({ payment, canSign, full }: CancelPaymentProps) {
  const spender = useSpender();
  const [openStep, setOpenStep] = useState<"stop" | "fee">();
  const isStopped = isStoppedByUser(payment);
  // A step may finish after the user has opened the next one, so each closes only its own sheet.
  const close = (step: typeof openStep) => setOpenStep((open) => (open === step ? undefined : open));
  return (
    <>
      <Button
        kind={isStopped && full ? "main" : "plain"}
        full={full}
        onClick={() => setOpenStep(isStopped ? "fee" : "stop")}
      >
        {isStopped ? messages.finishCancel : messages.cancel}
      </Button>
      {openStep === "stop" && !isStopped && (
        <StopSheet payment={payment} canSign={canSign} onClose={() => close("stop")} />
      )}
      {openStep === "fee" && (
        <SpendSheet
          spend={cancelPaymentSpend(spender, payment)}
          title={messages.finishCancel}
          label={messages.payCancelFee}
          failed={messages.cancellationFailed}
          isClick
          onClose={() => close("fee")}
          onSent={() => close("fee")}
        >
          <p>{messages.cancelDetails}</p>
          <p>{messages.staysStopped}</p>
        </SpendSheet>
      )}
    </>
  );
}

function StopSheet({
  payment,
  canSign,
  onClose,
}: Omit<CancelPaymentProps, "full"> & { readonly onClose: () => void }) {
  const { payments } = useAccount();
  const [isBusy, setBusy] = useState(false);
  const stop = async () => {
    setBusy(true);
    await payments.stop(payment.id).catch(() => toast(messages.cancelFailed));
    onClose();
  };
  return (
    <Sheet
      open
      title={messages.cancelTitle}
      onClose={() => !isBusy && onClose()}
      actions={
        <Button kind="main" full busy={isBusy} onClick={() => void stop()}>
          {messages.stop}
        </Button>
      }
    >
      <p>{messages.stopDetails}</p>
      {canSign && <p>{messages.stopNextStep}</p>}
    </Sheet>
  );
}
