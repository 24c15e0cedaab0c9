import type {
  CancelOptions,
  EventOptions,
  OpenWallet,
  PaymentRequestOptions,
  RequestedPayment,
  SyncOptions,
} from "@mobilecoin-ts/sdk";
import type { PageSnapshot, PageWallet, Payment } from "@mobilecoin-ts/sdk/worker";

type Event =
  | { readonly type: "payment"; readonly payment: { readonly id: string } }
  | { readonly type: "unreachable"; readonly error: unknown }
  | { readonly type: "enclave" | "endpoint" | "rebuilt" | "snapshot" };

type SavedCall = Omit<NonNullable<Awaited<ReturnType<OpenWallet["readSavedCall"]>>>, "payment"> & {
  readonly payment: Payment;
};

/** The members that the hooks and chats need, which direct, worker and React Native wallets all have. */
export interface FlowWallet
  extends Pick<
    PageWallet,
    | "abandonedPayments"
    | "blockCount"
    | "chats"
    | "checkPayment"
    | "findNextStep"
    | "findPossibleRepeats"
    | "findReplacement"
    | "listCancellations"
    | "listChangedPayments"
    | "openPayments"
    | "pay"
    | "payment"
    | "quote"
    | "readRequestTotal"
    | "readSyncedKey"
    | "stop"
  > {
  readonly snapshot: Pick<PageSnapshot, "amounts" | "balance" | "blockCount" | "freshness" | "revision">;
  cancel(id: string, options: CancelOptions): Promise<Payment>;
  events(options: EventOptions): AsyncIterable<Event>;
  paymentRequest(options: PaymentRequestOptions): RequestedPayment | Promise<RequestedPayment>;
  readSavedCall(id: string): Promise<SavedCall | undefined>;
  submit(id: string): Promise<Payment>;
  sync(options: SyncOptions): Promise<unknown>;
}
