import type { RandomBytes } from "@mobilecoin-ts/curve";
import type { Clock } from "@mobilecoin-ts/runtime";
import type { PaymentAccess } from "../network/ledger-access.ts";
import type { OutputLookup } from "../network/output-lookup.ts";
import type { IdentifiedOrder, Outbox } from "../payments/outbox.ts";
import type { Payment } from "../payments/payment.ts";
import type { Payments } from "../payments/payments.ts";
import type { WaitOptions } from "../payments/prepared-payment.ts";
import type { AccountKeys } from "../signing/account-keys.ts";
import type { AccountSource, SyncOptions } from "../sync/account-source.ts";

/** What the parts of an open wallet share. */
export interface WalletCore {
  readonly account: AccountKeys;
  readonly network: PaymentAccess;
  readonly lookup: OutputLookup;
  readonly source: AccountSource;
  readonly payments: Payments;
  readonly outbox: Outbox;
  readonly random: RandomBytes;
  readonly clock: Clock;
  readonly sync: (options?: SyncOptions) => Promise<void>;
  /** As `OpenWallet.pay`. */
  readonly pay: (order: IdentifiedOrder, waiting?: WaitOptions) => Promise<Payment>;
}
