import { Button, Notice } from "@mobilecoin-ts/ui";
import { messages } from "./messages.ts";

/** Asks the user to check the device's clock. It replaces the offline notice if the clock may be the cause. */
export function ClockNotice({ onRetry }: { readonly onRetry?: () => void }) {
  return (
    <Notice
      tone="failed"
      title={messages.wrongClock}
      action={onRetry && <Button onClick={onRetry}>{messages.tryAgain}</Button>}
    >
      {messages.wrongClockAdvice}
    </Notice>
  );
}
