import { findClockError } from "@mobilecoin-ts/attestation/internal";
import type { ClockFailure } from "../error.ts";

/** The Node.js error codes for a TLS certificate that is not valid at the local time. */
const TLS_DATE_CODES: ReadonlyMap<unknown, "behind" | "ahead"> = new Map([
  ["CERT_NOT_YET_VALID", "behind"],
  ["CERT_HAS_EXPIRED", "ahead"],
]);

/** Returns the advice and the error data for a failure that a wrong local clock would explain, or else undefined. */
export function explainWrongClock(
  error: unknown,
): { readonly message: string; readonly data: ClockFailure } | undefined {
  const clockError = findClockError(error);
  if (clockError !== undefined) {
    const clock = clockError.data.clock === "behind" ? "behind" : "ahead";
    return { message: clockError.message, data: { clock } };
  }
  for (let reason = error, depth = 0; reason instanceof Error && depth < 10; reason = reason.cause, depth++) {
    const clock = "code" in reason ? TLS_DATE_CODES.get(reason.code) : undefined;
    if (clock === undefined) continue;
    const problem = clock === "behind" ? "is not valid yet" : "has expired";
    const message =
      `this device's clock may be wrong: it shows ${new Date().toISOString()}, and the server's TLS certificate ` +
      `${problem}; check the date, time and time zone (if they are correct, the server must replace its certificate)`;
    return { message, data: { clock } };
  }
  return undefined;
}
