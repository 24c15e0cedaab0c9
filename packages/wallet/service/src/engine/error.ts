import { CodedError, type CodedErrorOptions } from "@mobilecoin-ts/runtime";

export type WalletServiceErrorCode =
  | "AccountNotFound"
  /** An account with the same keys exists. */
  | "AccountExists"
  /** No account has assigned this address. */
  | "AddressNotFound"
  | "TxoNotFound"
  | "TransactionLogNotFound"
  | "BlockNotFound"
  /** What was asked for makes no sense; the message says what. */
  | "InvalidArgument"
  /** The account has view keys only, and this takes its spend key. */
  | "ViewOnly"
  /** The account pays from one subaddress at a time, and none was named. */
  | "SpendSubaddressRequired"
  /** The account is behind the network, so the result could be wrong. The call can be retried. */
  | "NotSynced"
  /** The transaction failed for good: build another. */
  | "TransactionFailed"
  /** The cursor is malformed, or resuming from it would skip or repeat events. */
  | "UnknownCursor"
  /** Another process runs a wallet service on the same folder. */
  | "InUse"
  /** The passphrase does not open the store. */
  | "WrongPassphrase"
  /** A later version of the program wrote the store; nothing was changed. */
  | "StoreTooNew"
  | "StoreDamaged"
  | "BackupDamaged"
  /** There is a wallet where one was to be put. */
  | "FolderTaken"
  /** There is no wallet where one was to be. */
  | "FolderEmpty"
  /** The database of another program, which is to be taken over, is damaged. */
  | "SourceDamaged"
  /** It is none that can be taken over; the message says what to do. */
  | "SourceUnsupported"
  /** The service is being closed. */
  | "Closed"
  /** There is no API key, or one that is not known or was revoked. */
  | "Unauthorized"
  /** The API key does not allow it. */
  | "Forbidden"
  /** The API key has made too many calls; `data.retryAfterSeconds` says when it may go on. */
  | "RateLimited"
  /** The API key may not pay to this address. */
  | "PayeeNotAllowed"
  /** The API key has paid as much as it may today. */
  | "LimitExceeded"
  /** Another API key has to approve the payment; `data.approval` names it. The same call succeeds afterwards. */
  | "ApprovalNeeded"
  | "ApprovalRefused"
  | "ApprovalNotFound"
  | "ApiKeyNotFound"
  | "WebhookNotFound";

/** A refusal of the wallet service itself; `data.id` is that of what was not found, or is here already. What the wallet or the network refuses comes as an SdkError. */
export class WalletServiceError extends CodedError<WalletServiceErrorCode> {
  constructor(code: WalletServiceErrorCode, message: string, options?: CodedErrorOptions) {
    super("WalletServiceError", code, message, options);
  }
}
