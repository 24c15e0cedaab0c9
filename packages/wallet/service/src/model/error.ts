import { CodedError, type CodedErrorOptions } from "@mobilecoin-ts/runtime";

export type WalletServiceErrorCode =
  | "AccountNotFound"
  /** An account with the same keys exists. */
  | "AccountExists"
  /** The address is not an assigned address of any account. */
  | "AddressNotFound"
  | "TxoNotFound"
  | "TransactionLogNotFound"
  | "BlockNotFound"
  /** The request is invalid. The message explains why. */
  | "InvalidArgument"
  /** The operation needs the spend key, but the account is view-only. */
  | "ViewOnly"
  /** Too many operations are waiting for the Ledger device. The call can be retried. */
  | "DeviceBusy"
  /** The account requires a spend subaddress, and none was specified. */
  | "SpendSubaddressRequired"
  /** The account is behind the network, so the result could be wrong. The call can be retried. */
  | "NotSynced"
  /** The transaction has failed permanently. Build a new one with the same idempotency key. */
  | "TransactionFailed"
  /** The transaction cannot land, but another one has made its payment or may still make it. Do not pay again. */
  | "TransactionSuperseded"
  /** The caller's deadline passed. Unless `data.outcome` is `unknown`, nothing was sent and nothing will be. */
  | "DeadlineExceeded"
  /** The cursor is malformed, or resuming from it would skip or repeat events. */
  | "UnknownCursor"
  /** Another wallet service process is using the same directory or database. */
  | "InUse"
  /** The service no longer holds the lease on its database, and has stopped. */
  | "LeaseLost"
  /** The passphrase does not decrypt the store. */
  | "WrongPassphrase"
  /** The store was written by a newer version of the service. Nothing was changed. */
  | "StoreTooNew"
  | "StoreDamaged"
  | "BackupDamaged"
  /** The directory or database already contains a wallet. */
  | "FolderTaken"
  /** The directory or database does not contain a wallet. */
  | "FolderEmpty"
  /** The database to migrate from is damaged. */
  | "SourceDamaged"
  /** The database cannot be migrated. The message explains what to do. */
  | "SourceUnsupported"
  /** The service is shutting down, or a resync or removal of the account interrupted a build. */
  | "Closed"
  /** The API key is missing, unknown or revoked. */
  | "Unauthorized"
  /** The API key does not have permission for this operation. */
  | "Forbidden"
  /** The API key has exceeded its rate limit. `data.retryAfterSeconds` is the time to wait. */
  | "RateLimited"
  /** The API key is not allowed to pay this address. */
  | "PayeeNotAllowed"
  /** The payment would exceed the API key's spending limit. */
  | "LimitExceeded"
  /**
   * Another API key must approve the payment. After approval, repeating the call succeeds. `data.approval` identifies
   * the approval request.
   */
  | "ApprovalNeeded"
  | "ApprovalRefused"
  | "ApprovalNotFound"
  | "InvoiceNotFound"
  /** The account tracks as many subaddresses as Fog allows, and no invoice can be dropped yet. The call can be retried. */
  | "AccountFull"
  /** An invoice with this idempotency key exists and has other terms, or the invoice to cancel has been paid. */
  | "InvoiceConflict"
  | "ApiKeyNotFound"
  | "WebhookNotFound";

/**
 * An error from the wallet service itself. `data.id` identifies the item that was not found or already exists. Wallet
 * and network errors are thrown as `SdkError` instead.
 */
export class WalletServiceError extends CodedError<WalletServiceErrorCode> {
  constructor(code: WalletServiceErrorCode, message: string, options?: CodedErrorOptions) {
    super("WalletServiceError", code, message, options);
  }
}
