export {
  type GiftCodeFundingOptions,
  type GiftCodeSpendingOptions,
  giftCodeCredentials,
  giftCodeOf,
  type PreparedGiftCode,
  type PreparedGiftCodeSpending,
  prepareGiftCode,
  prepareGiftCodeCancellation,
  prepareGiftCodeRedemption,
  type TxOutGiftCode,
} from "@mobilecoin-ts/transaction/gift-codes";
