import { wrongType } from "../check-options.ts";
import type { RequestEntry } from "../network/request-entry.ts";
import { callListener } from "../payments/calls/call-listener.ts";
import type { PaymentPurpose } from "../payments/model/terms.ts";
import type { PaymentStatus } from "../payments/status.ts";

/**
 * An entry of a wallet's debug log. It can be serialized as JSON, and never contains an amount, an address, a key, a URL
 * or an error message.
 *
 * The entries do show when the wallet paid, so do not upload them without the user's consent.
 */
export type WalletLogEntry =
  | RequestEntry
  /** A payment's state has changed. */
  | {
      /** The kind of entry. */
      readonly type: "payment";
      /** A label of eight hex digits, which is the same after a restart. Matching it with an id needs the view key. */
      readonly payment: string;
      /** The payment's purpose. */
      readonly purpose: PaymentPurpose;
      /** The new value of `payment.status.state`. */
      readonly state: PaymentStatus["state"];
      /** The `result` of a `refused` payment, or the `reason` of a `void` one. */
      readonly reason?: string;
    }
  /** The log cannot report something, such as the requests of a custom connection. */
  | {
      /** The kind of entry. */
      readonly type: "notice";
      /** The explanation, in English. */
      readonly message: string;
    };

export type Log = (entry: WalletLogEntry) => void;

/**
 * Returns the `log` option as a function that never throws and returns nothing, or undefined if it is not set. Some
 * loggers return themselves, which must not be sent to a worker.
 */
export function guardLog(log: Log | undefined): Log | undefined {
  // `isDebug && console.log` must also work in production.
  if (!log) return undefined;
  if (typeof log === "function") return (entry) => callListener(() => log(entry));
  throw wrongType("openWallet", "log", "a function such as console.log", log);
}
