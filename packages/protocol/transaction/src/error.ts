import { CodedError } from "@mobilecoin-ts/runtime";
import type { BuilderErrorCodes } from "./builder/error-codes.ts";
import type { ProofErrorCodes } from "./proofs/error-codes.ts";
import type { TxErrorCodes } from "./tx/error-codes.ts";
import type { TxOutErrorCodes } from "./tx-out/error-codes.ts";

/** All error codes from part 02 of the protocol, grouped by area. Each code uses the protocol's name. */
export type TransactionErrorCodes = TxOutErrorCodes & ProofErrorCodes & TxErrorCodes & BuilderErrorCodes;

export type TransactionErrorArea = keyof TransactionErrorCodes;

export interface TransactionErrorOptions {
  /**
   * The underlying error, if this error wraps another. For example, `InvalidTransactionSignature` can wrap a ring
   * signature error.
   */
  readonly cause?: unknown;
  /** Counts, indices and versions that explain the error. Never contains a secret, an address or an amount. */
  readonly data?: Readonly<Record<string, number | bigint | string>>;
}

/**
 * A violation of a rule in part 02 of the protocol. `area` identifies the group of rules, and `code` identifies the
 * rule.
 */
export class TransactionError<Area extends TransactionErrorArea = TransactionErrorArea> extends CodedError<
  TransactionErrorCodes[Area]
> {
  readonly area: Area;

  constructor(
    area: Area,
    code: TransactionErrorCodes[Area],
    message: string,
    options?: TransactionErrorOptions,
  ) {
    super("TransactionError", code, message, options);
    this.area = area;
  }
}
