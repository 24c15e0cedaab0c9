import { CodedError } from "@mobilecoin-ts/runtime";
/** The reason that blocks are unavailable. The names follow the protocol (06 section 2.10). */
export type BlockProviderErrorCode =
  /** The ledger is empty. */
  | "NotFound"
  /** The ledger directory cannot be read. */
  | "LedgerDb"
  /** mobilecoind is unreachable or rejected the request. */
  | "Grpc"
  /** The response from mobilecoind is malformed. */
  | "Conversion"
  /** The response has more or fewer results than were requested. */
  | "UnexpectedNumResults";

export class BlockProviderError extends CodedError<BlockProviderErrorCode> {
  constructor(code: BlockProviderErrorCode, message: string, cause?: unknown) {
    super("BlockProviderError", code, message, { cause });
  }
}
