/** Memo types, memo encryption and authentication, and the builders that add memos to a transaction. */

export {
  type AuthenticatedSender,
  type Destination,
  formatMemo,
  GIFT_CODE_FUNDING_NOTE_MAX_BYTES,
  GIFT_CODE_SENDER_NOTE_MAX_BYTES,
  MEMO_PAYLOAD_LENGTH,
  type Memo,
  type MemoFields,
  type MemoKind,
  type MemoOf,
  memoTypeOf,
  parseMemo,
} from "./memo.ts";
export {
  isTrustedByLocation,
  type MemoAuthentication,
  memoAuthentication,
} from "./memo-authenticity.ts";
export { BurnRedemptionMemoBuilder } from "./memo-builders/burn-redemption-memo-builder.ts";
export { DefragmentationMemoBuilder } from "./memo-builders/defragmentation-memo-builder.ts";
export { EmptyMemoBuilder } from "./memo-builders/empty-memo-builder.ts";
export { GiftCodeCancellationMemoBuilder } from "./memo-builders/gift-code-cancellation-memo-builder.ts";
export { GiftCodeFundingMemoBuilder } from "./memo-builders/gift-code-funding-memo-builder.ts";
export { GiftCodeSenderMemoBuilder } from "./memo-builders/gift-code-sender-memo-builder.ts";
export type { MemoBuilder, MemoContext, ReservedSubaddresses } from "./memo-builders/memo-builder.ts";
export { RthMemoBuilder, type RthMemoOptions } from "./memo-builders/rth-memo-builder.ts";
export { decryptMemo, encryptMemo } from "./memo-encryption.ts";
export { MAX_MEMO_FEE } from "./memo-field.ts";
export {
  createSenderMemo,
  type SenderMemoCredential,
  type SenderMemoStatement,
  validateSenderMemo,
} from "./sender-memo.ts";
