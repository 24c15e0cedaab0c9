/** The results of worker and React Native wallets. They have the SDK's names, but their methods return promises. */
import type * as sdk from "../index.ts";
import type { FromWorker } from "./page-wallet.ts";

/** A token's balance, as received from a worker. */
export type Balance = FromWorker<sdk.Balance>;
/** The result of `findPayment`, as received from a worker. */
export type FoundPayment = FromWorker<sdk.FoundPayment>;
/** A gift, as received from a worker. */
export type Gift = FromWorker<sdk.Gift>;
/** A wallet's gift methods, as received from a worker. */
export type Gifts = FromWorker<sdk.Gifts>;
/** A history entry, as received from a worker. */
export type HistoryEntry = FromWorker<sdk.HistoryEntry>;
/** A page of history, as received from a worker. */
export type HistoryPage = FromWorker<sdk.HistoryPage>;
/** A step of a merge, as received from a worker. */
export type MergeStep = FromWorker<sdk.MergeStep>;
/** A payment, as received from a worker. */
export type Payment = FromWorker<sdk.Payment>;
/** A page of payments, as received from a worker. */
export type PaymentPage = FromWorker<sdk.PaymentPage>;
/** A payment's quote, as received from a worker. */
export type Quote = FromWorker<sdk.Quote>;
/** A swap offer, as received from a worker. */
export type SwapOffer = FromWorker<sdk.SwapOffer>;
/** A wallet's swap methods, as received from a worker. */
export type Swaps = FromWorker<sdk.Swaps>;
/** A wallet event, as received from a worker. */
export type WalletEvent = FromWorker<sdk.WalletEvent>;
