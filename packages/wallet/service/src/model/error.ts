import { CodedError, type CodedErrorOptions } from "@mobilecoin-ts/runtime";

/** The engine's errors for a request. The API reference and the OpenAPI document show these descriptions. */
export const REQUEST_ERRORS = {
  AccountNotFound: "The service has no account with this id.",
  AccountExists: "An account with the same keys exists.",
  AddressNotFound: "The address is not an assigned address of any account.",
  TxoNotFound: "The service has no output with this id.",
  TransactionLogNotFound:
    "The service has no transaction log with this id or idempotency key. That does not prove that the payment is unpaid.",
  BlockNotFound: "The service's ledger does not contain this block.",
  InvalidArgument: "The request is invalid. The message explains why.",
  ViewOnly: "The operation needs the spend key, but the account is view-only.",
  DeviceBusy: "Too many operations are waiting for the Ledger device. The call can be retried.",
  SpendSubaddressRequired: "The account requires a spend subaddress, and none was specified.",
  NotSynced:
    "The account is behind the network or is still scanning old blocks, so the result could be wrong. The call can be retried.",
  TransactionFailed: "The transaction has failed permanently. Build a new one with the same idempotency key.",
  TransactionSuperseded:
    "The transaction cannot land, but another one has made its payment or may still make it. Do not pay again.",
  RepeatedPayment:
    "The request has no idempotency key, and repeats a payment whose result did not reach its client, and that is undecided or landed in the last seven days. Do not pay again: check the log in `data.transaction_log_id`.",
  DeadlineExceeded:
    "The caller's deadline passed. Unless `data.outcome` is `unknown`, nothing was sent and nothing will be.",
  UnknownCursor: "The cursor is malformed, or resuming from it would skip or repeat events.",
  LeaseLost: "The service no longer holds the lease on its database, and has stopped.",
  Closed: "The service is shutting down, or a resync or removal of the account interrupted a build.",
  Unauthorized: "The API key is missing, unknown or revoked.",
  Forbidden: "The API key does not have permission for this operation.",
  RateLimited:
    "The API key has exceeded its rate limit. The message states the time to wait. Only a JSON-RPC error also has it in `data.retry_after_seconds`.",
  PayeeNotAllowed: "The API key is not allowed to pay this address.",
  LimitExceeded: "The payment would exceed the API key's spending limit.",
  ApprovalNeeded:
    "Another API key must approve the payment. After approval, repeating the call succeeds. `data.approval` identifies the approval request.",
  ApprovalRefused: "An approver rejected the payment.",
  ApprovalNotFound: "The service has no approval request with this id.",
  InvoiceNotFound: "The service has no invoice with this id.",
  AccountFull:
    "The account tracks as many subaddresses as Fog allows, and no invoice can be dropped yet. The call can be retried.",
  InvoiceConflict:
    "An invoice with this idempotency key exists and has other terms, or the invoice to cancel has been paid.",
  ApiKeyNotFound: "The service has no such API key.",
  WebhookNotFound: "The service has no webhook with this id.",
} satisfies Record<string, string>;

/** The errors from starting a service, and from opening, restoring or migrating a store. */
const STORE_ERRORS = {
  ApiKeyRequired: "The service has no valid API key, and `noApiKey` is not set. Nothing was changed.",
  InUse: "Another wallet service process is using the same directory or database.",
  WrongPassphrase: "The passphrase does not decrypt the store.",
  StoreTooNew: "The store was written by a newer version of the service. Nothing was changed.",
  StoreDamaged: "The store contains a corrupt record.",
  BackupDamaged: "The backup is corrupt or incomplete.",
  FolderTaken: "The directory or database already contains a wallet.",
  FolderEmpty: "The directory or database does not contain a wallet.",
  SourceDamaged: "The database to migrate from is damaged.",
  SourceUnsupported: "The database cannot be migrated. The message explains what to do.",
} satisfies Record<string, string>;

export type WalletServiceErrorCode = keyof typeof REQUEST_ERRORS | keyof typeof STORE_ERRORS;

/**
 * An error from the wallet service itself. `data.id` identifies the item that was not found or already exists. Wallet
 * and network errors are thrown as `SdkError` instead.
 */
export class WalletServiceError extends CodedError<WalletServiceErrorCode> {
  constructor(code: WalletServiceErrorCode, message: string, options?: CodedErrorOptions) {
    super("WalletServiceError", code, message, options);
  }
}

/** The description of the code `Internal`, which every API returns for an unexpected error. */
export const INTERNAL_ERROR =
  "The service failed unexpectedly. The service log shows where the failure occurred.";
