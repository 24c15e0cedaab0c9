/** The helpers that the client package, the wallet service and the apps need. They import no cryptography, so that they load quickly. */
export { formatAmount, formatAmountParts } from "./amounts.ts";
export { MAX_MESSAGE_LENGTH, MAX_NOTE_LENGTH, MAX_USER_LENGTH } from "./chat/limits.ts";
export type * from "./chat/model.ts";
export { SdkError } from "./error.ts";
export { describeError } from "./failures/describe-error.ts";
export { findFailureReason, type SdkFailureReason } from "./failures/failure-reason.ts";
export { isUnsynced, listPossibleRepeats } from "./history/possible-repeats.ts";
export { INTERNALS } from "./internals-key.ts";
export { findPasswordProblem } from "./key-store/password-problem.ts";
export { createDevnetCredentials, fetchDevnetCredentials } from "./network/devnet-credentials.ts";
export { isDevnet } from "./network/is-devnet.ts";
export { LOCAL_NETWORK } from "./network/local-network-url.ts";
export { isBlockedByAttestation } from "./network/untrusted-enclave.ts";
export { findNamedToken, parseAmount } from "./parse-amount.ts";
export { decideOutcome, readStoredOutcome, type UnknownReason } from "./payments/key-outcome.ts";
export { checkAction, checkCall } from "./payments/model/check-call.ts";
export { isKeyError, readKeyRejection } from "./payments/model/key-errors.ts";
export { readOutcome } from "./payments/model/outcome.ts";
export { createIdempotencyKey } from "./payments/model/random-key.ts";
export { RunningCalls } from "./payments/submit/running-calls.ts";
export {
  describesPayment,
  findIntended,
  isIdempotencyKeyName,
  isPaymentColumn,
  isRestriction,
  isUnset,
  LIST_FILTERS,
  MISPLACED_PARAMETER,
  normalize,
  PARAMETER_GROUP,
  PAYMENT_MARKERS,
  PAYMENT_OPTIONS,
  PROGRESS_COLUMNS,
  ROUTE_SELECTORS,
  resemblesIdempotencyKey,
  restrictsIdentifiedCall,
} from "./service-restrictions.ts";
export { findToken, findUnit, getDefaultUnit, type TokenSource } from "./tokens.ts";
