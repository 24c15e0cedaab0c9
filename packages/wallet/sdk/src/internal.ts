export type { ExternalSubaddresses } from "./account/subaddresses/external-subaddresses.ts";
export { isInvoiceIndex } from "./account/subaddresses/invoice-index.ts";
export { openGiftCode } from "./gifts/gift-output.ts";
export { isCancellationEntry } from "./history/entry.ts";
export { openStatement, type Statement } from "./history/statement.ts";
export { formatStatement, type toMovementJson } from "./history/statement-format.ts";
export type { StatementRange } from "./history/statement-range.ts";
export { formatFog, isSameFogService, NO_FOG } from "./network/address-fog.ts";
export { type BlockRange, findLifetime, findReplacementRange, NO_BLOCKS } from "./network/block-range.ts";
export { missingBlock } from "./network/call-failure.ts";
export { hasFogProofs, requireCompleteWrapper } from "./network/ledger-access.ts";
export { readLedgerBlock } from "./network/read-ledger-block.ts";
export { VerifiedAccess } from "./network/verified-access.ts";
export { requireLock } from "./payments/cancel.ts";
export { isSameOutput } from "./payments/evidence/attempt-evidence.ts";
export { isMoveId } from "./payments/merge.ts";
export { markStopped } from "./payments/model/errors.ts";
export { listLocks } from "./payments/model/lock.ts";
export { openOutput } from "./payments/model/outputs.ts";
export {
  cancellationIdOf,
  generateKey,
  idOfSpending,
  isCancellationId,
  isClaimId,
  isGeneratedKey,
} from "./payments/model/payment-ids.ts";
export { isPayoutKey, type PayoutKey, PayoutKeys, readIntentId } from "./payments/model/payout-keys.ts";
export { canonicalLeg } from "./payments/model/terms.ts";
export { TOMBSTONE_DISTANCE } from "./payments/pipeline.ts";
export {
  type Conditions,
  computeMaxPayment,
  isPoolShort,
  type PoolSize,
  planMove,
  planSplits,
} from "./payments/plan/output-planner.ts";
export { fetchRings, stateForRings } from "./payments/plan/rings.ts";
export { GIFT_WARNINGS } from "./signing/gift-warnings.ts";
export { localSigner } from "./signing/transaction-signer.ts";
