/** The wallet service's client. It uses only `fetch` and Web Crypto, and loads no wallet code. */
export { createIdempotencyKey } from "@mobilecoin-ts/sdk/internal/values";
export type {
  Account,
  Address,
  Deposit,
  Invoice,
  InvoiceEvent,
  Statement,
  TransactionLog,
  WithdrawalEvent,
} from "./api-types.ts";
export type {
  DepositQuery,
  FeedPosition,
  ServiceAmount,
  ServiceClient,
  Settlement,
  WithdrawalRequest,
} from "./client-types.ts";
export { createServiceClient } from "./create-client.ts";
export { ServiceClientError } from "./error.ts";
export type { RequestOptions, ServiceClientOptions } from "./transport.ts";
export { verifyWebhook, type WebhookEvent } from "./verify-webhook.ts";
