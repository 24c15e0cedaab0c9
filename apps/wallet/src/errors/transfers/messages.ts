import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("errors/transfers", {
  failures: {
    unreachable: "The wallet can’t reach the network. Check your connection.",
    outage: "The wallet can’t reach the network right now. Try again later.",
    heldByOffer: "An open swap offer has reserved these funds. Cancel it, or wait until it expires.",
    notEnough: "Your balance doesn’t cover the amount and the network fee.",
    signerSyncNeeded: "Your confirmed balance is too low. Sync with your signing device first.",
    feeOutdated:
      "The network fee went up after this payment was prepared, so the network would reject it. Try again later, or cancel it and create a new payment once it shows as canceled.",
    nothingAfterFee: "The network fee would use up the whole amount you receive.",
    feeChanged:
      "The network fee went up after your review, so this transaction wasn’t sent. Review the new fee to continue.",
    repeated:
      "The wallet didn’t send this payment, because it may repeat another one. Check your activity first.",
    fogCertificateExpired:
      "The certificate of your Fog server or the recipient’s has expired. Its users can’t send or receive payments until the operator renews it.",
    recipientUnreachable:
      "The recipient’s server didn’t provide the key needed to pay them. Try again later, or ask them for another address.",
    refused: "The network rejected the transaction.",
    expired: "The transaction expired before the network confirmed it.",
    spentElsewhere: "Another payment from this account used the same funds. Check your balance and Activity.",
    wrongClock:
      "This device’s clock may be wrong, so the wallet can’t verify the server. Check the date, time and time zone, then try again.",
    untrusted: "A server failed verification, so the wallet won’t use it. Try again later.",
    outdated: "This version of the wallet is out of date. Reload the page to update.",
    storage: "The wallet can’t save data in this browser. Free up some space and try again.",
    tooYoung: "This network doesn’t have enough transactions yet to keep yours private. Try again later.",
    giftClaimed: "This gift was already claimed or canceled.",
    giftCancelled: "This gift was canceled.",
    giftPending: "This gift isn’t confirmed yet. Try again in a minute.",
    giftInvalid: "This gift code is invalid or incomplete. Ask the sender to share it again.",
    offerGone: "This swap offer is no longer available. Ask for a new one.",
    offerInvalid: "This swap offer is invalid. Ask for a new one.",
    inPieces: "This amount is spread over too many small deposits. Merge your funds first.",
    fundsUnchecked:
      "This amount needs funds that your Ledger hasn’t checked yet. Select “Check with Ledger” on Home, and then try again.",
    deviceNotConnected:
      "Your Ledger isn’t connected, or it was unplugged. Plug it in, close Ledger Live and try again.",
    deviceLocked: "Your Ledger is locked. Enter your PIN on it and try again.",
    deviceWrongApp: "Open the MobileCoin app on your Ledger and try again.",
    deviceWrongAccount:
      "This Ledger holds a different account. Connect the one that you added this account with, and use the same PIN.",
    deviceRejected: "The request was rejected on your Ledger, or wasn’t approved in time.",
    deviceFailed: "Your Ledger couldn’t complete the request. Reopen its MobileCoin app and try again.",
    deviceUnsupported:
      "The MobileCoin app on your Ledger can’t sign this transaction, or its version isn’t supported.",
    deviceNoWebHid:
      "A Ledger needs Chrome, Edge or another Chromium-based browser on a computer, and a site that allows access to USB devices (WebHID).",
    deviceNotLoaded: "Ledger support couldn’t be downloaded. Check your connection and reload the page.",
    deviceCanceled:
      "You canceled the request. If your Ledger still shows it, reject it there. If your Ledger shows “Loading Transaction”, press both buttons.",
    unexpected: "An unexpected error occurred. Reload the page and check Activity before you try again.",
  },
});
