import { Code, ConnectError, type Interceptor } from "@connectrpc/connect";
import { CodedError } from "@mobilecoin-ts/runtime";

/** Returns the error for an invalid request. `field` is the field's name in the API definition. */
export function invalidArgument(field: string, reason?: string): ConnectError {
  return new ConnectError(reason === undefined ? field : `${field}: ${reason}`, Code.InvalidArgument);
}

export function notFound(message: string): ConnectError {
  return new ConnectError(message, Code.NotFound);
}

/**
 * Returns the error for a valid request that failed. `name` is the error name in the reference implementation, which
 * clients match on.
 */
export function failed(name: string, message: string): ConnectError {
  return new ConnectError(`${name}: ${message}`, Code.Internal);
}

const OUTPUT_EXISTS = "ContainsExistingOutputPublicKey";

/** Returns the error for a transaction that repeats the `tx_private_key` of an earlier outlay. */
export function outlayExists(): ConnectError {
  return failed(
    OUTPUT_EXISTS,
    "another transaction, pending or in the ledger, has the output of one of these outlays; do not pay it again",
  );
}

/** Maps engine errors to the reference implementation's error names and messages. Existing clients match on both. */
const REFERENCE_NAMES: Partial<Record<string, string>> = {
  InsufficientFunds: "InsufficientFunds: Insufficient funds",
  WouldNeedDefragmentation: "InsufficientFundsFragmentedUtxos: Insufficient funds due to UTXO fragmentation",
  NotEnoughMixins: "InsufficientTxOuts: The ledger does not contain enough tx outs for rings",
  FogKeyUnavailable: "Fog",
  WrongPassphrase: "InvalidPassword",
  SpentByAnotherPayment: "ContainsSpentKeyImage",
  TombstonePassed: "TombstoneBlockExceeded",
};

const STATUSES: Partial<Record<string, Code>> = {
  Unauthorized: Code.Unauthenticated,
  Forbidden: Code.PermissionDenied,
  RateLimited: Code.ResourceExhausted,
  DeadlineExceeded: Code.DeadlineExceeded,
};

/**
 * Converts coded errors to gRPC errors. As in the reference implementation, the status is INTERNAL for everything
 * except API key errors and deadlines.
 */
export const statuses: Interceptor = (next) => async (request) => {
  try {
    return await next(request);
  } catch (error) {
    if (!(error instanceof CodedError)) throw error;
    const { code, message, data }: CodedError<string> = error;
    const status = STATUSES[code];
    if (status !== undefined) throw new ConnectError(message, status);
    if (data.result === OUTPUT_EXISTS) throw outlayExists();
    if (code === "Rejected") throw failed(String(data.result), message);
    // Clients pay again after errors such as `InsufficientFunds`.
    if (data.outcome === "unknown") throw failed("OutcomeUnknown", message);
    // The SDK also reports insufficient funds if the balance is large enough but merging the outputs for the payment
    // would cost too much.
    const { available, required } = data;
    const isFragmented =
      typeof available === "bigint" && typeof required === "bigint" && available >= required;
    throw failed(REFERENCE_NAMES[isFragmented ? "WouldNeedDefragmentation" : code] ?? code, message);
  }
};
