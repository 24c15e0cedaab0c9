import { isLinkExpired, readLinkTerms } from "@mobilecoin-ts/sdk/internal/values";
import { Notice } from "@mobilecoin-ts/ui";
import { exactTime } from "@mobilecoin-ts/ui/format";
import { useEffect, useState } from "preact/hooks";
import type { Payee } from "../recipients/payee.ts";
import { messages } from "./messages.ts";

/** One long timeout would fire late after the device has slept, so the warning polls the clock. */
const CHECK_INTERVAL_MS = 1_000;

/** Warns as soon as the deadline in a payee's link has passed. */
export function ExpiryWarning({ payee: { code } }: { readonly payee: Payee }) {
  const terms = readLinkTerms(code);
  const [now, setNow] = useState(Date.now);
  useEffect(() => {
    if (terms.expiresAt === undefined) return;
    const timer = setInterval(() => setNow(Date.now()), CHECK_INTERVAL_MS);
    return () => clearInterval(timer);
  }, [code]);
  if (terms.expiresAt === undefined || !isLinkExpired(terms, now)) return null;
  return (
    <Notice tone="warning" title={messages.expired}>
      {messages.expiredAdvice(exactTime(terms.expiresAt * 1000))}
    </Notice>
  );
}
