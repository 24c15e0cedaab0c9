import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("pay/swaps", {
  swaps: "Swap offers",
  about:
    "Trade one token for another directly with someone else. Both sides of a swap happen together or not at all, so you don’t need to trust each other.",
  createOffer: "Create offer",
  takeOffer: "Accept offer",
  empty: "You have no open swap offers.",
  openOffers: "Open offers",
  refreshFailed: "Couldn’t update your offers",
  terms: (give: string, receive: string) => `${give} for ${receive}`,
  youGive: "You give",
  youReceive: "You receive",
  expiresIn: "Expires in",
  blocks: (count: string) => (count === "1" ? "1 block" : `${count} blocks`),
  atMostBlocks: (count: string) => `At most ${count} blocks`,
  withTime: (blocks: string, time: string) => `${blocks} (about ${time})`,
  earlyExpiry:
    "The network may set an earlier expiration. You’ll see the exact number of blocks once the offer is created.",
  minimum: "Minimum amount",
  shareHint:
    "Anyone with the link can accept this offer, but only on these terms. If a chat app cuts off the link, or the recipient uses another wallet app, send the file instead.",
  copyLink: "Copy link",
  saveFile: "Save as file",
  cancel: {
    label: "Cancel offer",
    title: "Cancel this offer?",
    details:
      "Canceling costs a network fee. Someone can still accept the offer until the cancellation is confirmed.",
    failed: "The offer wasn’t canceled",
  },

  newOffer: "Create swap offer",
  sameToken: "Choose two different tokens",
  allowPartial: "Allow partial swaps",
  allowPartialHint:
    "Lets someone accept part of the offer at the same rate. The first swap closes the offer.",
  minimumMissing: "Enter a minimum amount, or turn off partial swaps",
  minimumTooHigh: "Enter no more than the amount you give",
  expiryHint: "Offers expire after a number of blocks, so the time depends on network activity.",
  review: "Review",
  reviewOffer: "Review offer",
  creatingOffer: "Creating offer…",
  holdToOffer: (amount: string) => `Hold to offer ${amount}`,
  reserved:
    "The whole coin that funds this offer is reserved until the offer is accepted, is canceled or expires. That coin can be worth far more than the offer, up to your entire balance.",

  offer: "Swap offer",
  offerField: "Offer link",
  offerHint: "Paste the link or text you received.",
  chooseFile: "Choose file",
  notOffer: "This isn’t a complete swap offer. Copy the whole link and try again.",
  checkFailed: "Couldn’t check this offer",
  closed: {
    taken: "This offer was already accepted",
    cancelled: "This offer was canceled",
    expired: "This offer has expired",
    invalid: "This offer isn’t valid",
    malformed: "This link is incomplete",
  },
  askForNew: "Ask the sender for a new offer.",
  askForFile: "Some chat apps cut off long links. Ask the sender to share the offer as a file.",
  otherOffer: "Enter another offer",
  ownOffer: "This is your own offer",
  ownOfferAdvice:
    "If you accept it, both amounts will come back to this account, and you’ll pay the network fee.",
  feeNote: "The network fee is deducted from the amount you receive.",
  fillAmount: "Amount to receive",
  fillRange: (minimum: string, maximum: string) => `Enter an amount from ${minimum} to ${maximum}`,
  reviewSwap: "Review swap",
  holdToSwap: (amount: string) => `Hold to swap ${amount}`,
  tryAgain: "Try again",
});
