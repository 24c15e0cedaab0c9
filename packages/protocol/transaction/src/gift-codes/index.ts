/** Redeeming and cancelling gift codes. A gift code lets anyone who holds it spend a specific output. */

export {
  GIFT_CODE_SHORT_HASH_LENGTH,
  giftCodeShortHash,
  type TxOutGiftCode,
  txOutGiftCodeCodec,
} from "./gift-code.ts";
export {
  type GiftCodeSpendingOptions,
  giftCodeCredentials,
  type PreparedGiftCodeSpending,
  prepareGiftCodeCancellation,
  prepareGiftCodeRedemption,
} from "./gift-code-flows.ts";
