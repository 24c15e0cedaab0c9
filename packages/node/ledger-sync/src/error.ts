import { CodedError } from "@mobilecoin-ts/runtime";
/** The error codes of this package, by area. The names follow the protocol (03 sections 2.8, 2.12 and 2.13). */
export interface LedgerSyncErrorCodes {
  /** Catching up with a network (03 section 2.12). */
  sync:
    | "DBError"
    | "EmptyBlockVec"
    | "EmptyLedger"
    | "InvalidQuorumSet"
    | "InvalidBlockId"
    | "LedgerMismatch"
    | "NoSafeBlocks"
    | "NoTransactionData"
    | "TransactionFetcher"
    | "TransactionsAndBlockMismatch";
  /** Publishing a ledger (03 section 2.8.2). */
  distribution:
    | "DestinationMismatch"
    | "DestinationRefused"
    | "DestinationWrite"
    | "InvalidS3Region"
    | "MissingCredentials"
    | "MissingPath"
    | "StateFile"
    | "UnknownScheme"
    | "UrlParse";
  /** The watcher (03 section 2.13). */
  watcher:
    | "AlreadyExists"
    | "BlockFetch"
    | "BlockOrder"
    | "Connection"
    | "Deserialization"
    | "EvidenceRefused"
    | "InvalidConfig"
    | "NotFound"
    | "UnknownTxSourceUrl"
    | "VersionIncompatible";
}

export type LedgerSyncErrorArea = keyof LedgerSyncErrorCodes;

export interface LedgerSyncErrorOptions {
  readonly cause?: unknown;
  /** The indices, counts and names that explain the error. */
  readonly data?: Readonly<Record<string, number | bigint | string>>;
}

/** An error in syncing, publishing or watching a ledger. `area` identifies the task and `code` the violated rule. */
export class LedgerSyncError<Area extends LedgerSyncErrorArea = LedgerSyncErrorArea> extends CodedError<
  LedgerSyncErrorCodes[Area]
> {
  readonly area: Area;

  constructor(
    area: Area,
    code: LedgerSyncErrorCodes[Area],
    message: string,
    options?: LedgerSyncErrorOptions,
  ) {
    super("LedgerSyncError", code, message, options);
    this.area = area;
  }
}
