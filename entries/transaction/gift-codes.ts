export {
  type GiftCodeSpendingOptions,
  giftCodeCredentials,
  type PreparedGiftCodeSpending,
  prepareGiftCodeCancellation,
  prepareGiftCodeRedemption,
  type TxOutGiftCode,
} from "@mobilecoin-ts/transaction/gift-codes";
