import type { RandomBytes } from "@mobilecoin-ts/curve";
import type { Clock } from "@mobilecoin-ts/runtime";
import type { AccountSource } from "../account/account-source.ts";
import type { PaymentAccess } from "../network/ledger-access.ts";
import type { SpendingCall } from "./calls/spending-call.ts";
import type { WaitOptions } from "./model/prepared-payment.ts";
import type { Payment, PaymentOwner } from "./payment.ts";
import type { Intent } from "./plan/intent.ts";

/** The wallet internals shared by merges, gifts, swaps and offline signing. */
export interface PaymentContext extends PaymentOwner {
  readonly network: PaymentAccess;
  readonly source: AccountSource;
  readonly random: RandomBytes;
  readonly clock: Clock;
  readonly sync: () => Promise<void>;
  /** Sends a payment through the payment pipeline, as `OpenWallet.pay` does. */
  readonly pay: (intent: Intent, waiting: WaitOptions) => Promise<Payment>;
  /** Runs the body of a public method that may send a payment, and adds the payment's outcome to its errors. */
  readonly runSpendingCall: <T>(call: SpendingCall, task: () => Promise<T>) => Promise<T>;
}
