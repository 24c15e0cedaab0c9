import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("settings/signing", {
  title: "Offline signing",
  intro:
    "Keep your spend key on a device that never goes online. A view-only account on another device prepares payments, and you transfer files between the two to sign them.",
  fileHint: "Paste the file’s contents or drop the file here.",
  chooseFile: "Choose file",

  sign: "Sign a request",
  signText: "Open a request from your view-only account. You can review it before you sign.",
  requestFile: "Request file",
  invalidRequest:
    "This isn’t a valid request for this account. Switch to the matching account and use the latest request file.",
  syncRequest: (outputs: string) => `Sync request for received payments (${outputs})`,
  syncRequestText:
    "The response shows which of these payments have been spent. It can’t be used to move funds.",
  downloadResponse: "Download response",
  review: "Review payment",
  to: "To",
  thisAccount: "This account",
  amount: "Amount",
  fee: "Network fee",
  total: "Total",
  expiry: "Expires at block",
  timeLeft: "Estimated time left",
  unknownRecipient: "Not in your contacts. Confirm this address fingerprint with the recipient:",
  swap: "Token swap",
  unusualOutput: (index: string) => `This payment moves funds to subaddress ${index}`,
  unusualOutputText: (amount: string) =>
    `${amount} will be missing from your balance unless your wallet tracks this subaddress. Sign only if you use it.`,
  holdToSign: "Hold to sign",
  signReason: "Your security settings require your password for a payment of this size.",
  signed: "Payment signed. Import the downloaded file into your view-only account to send it.",
  responseSaved: "Response downloaded. Import it into your view-only account.",

  exportKeys: "Export view key",
  exportKeysText:
    "Anyone with this file can see all past and future payments to this account, and you can’t revoke that access.",
  oldGiftsTitle: "Older gift links can put your funds at risk",
  oldGiftsText:
    "If this account ever created a gift in version 0.11 or earlier, or in another app, anyone with both that gift link, even a used one, and this file can take all your funds. In that case, move your funds to a new account first.",
  oldGiftFoundTitle: "This account has an older gift link",
  oldGiftFoundText:
    "Anyone with both that link, even if it was used, and this file can take all your funds. Move your funds to a new account before you share the file.",
  downloadAnyway: "Download anyway",
  exportKeysReason: "The view key gives permanent access to this account’s incoming payments.",
  downloadKeys: "Download view key",

  addViewOnly: "Add a view-only account",
  addViewOnlyText:
    "Import a view key to see an account’s balance and prepare payments for signing. The first sync scans the ledger, which can take a while. You can pause it.",
  name: "Account name",
  nameRequired: "Enter a name for this account.",
  keysFile: "View key file",
  invalidKeys: "This isn’t a valid view key file.",
  accountExists: "This account is already in your wallet.",
  addAccount: "Add account",

  viewOnly: "This is a view-only account",
  viewOnlyText:
    "You can see incoming payments and prepare new ones here. Your signing device has to sign them.",
  sync: "Sync with your signing device",
  synced: "Your balance is up to date. There’s nothing to sync.",
  unsynced: (amount: string) =>
    `You received ${amount} that isn’t in your balance yet. Only your signing device can confirm that it hasn’t been spent.`,
  downloadSyncRequest: "Download sync request",

  prepare: "Prepare a payment",
  recipient: "Recipient address",
  invalidRecipient: "Enter a valid MobileCoin address.",
  preparePayment: "Prepare payment",
  prepareFailed: "Couldn’t prepare the payment",
  errors: {
    other: "Check your connection and try again.",
  },

  prepared: "Prepared payments",
  awaitingSignature: (amount: string) => `${amount}, waiting for signature`,
  readyToSend: (amount: string) => `${amount}, signed and ready to send`,
  downloadRequest: "Download signing request",
  cancelPayment: "Cancel payment",
  reviewAndSend: "Review and send",

  importResponse: "Import a response",
  responseFile: "File from your signing device",
  invalidResponse: "This file doesn’t match a request from this account.",
  responseImported: "Response imported",
});
