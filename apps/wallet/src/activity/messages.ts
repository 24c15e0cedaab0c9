import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("activity", {
  unknownDate: "Unknown date",
  verifiedSender: "Verified sender",
  historyFailed: "Couldn’t load all of your activity. The wallet will keep retrying.",
  pending: "Pending",
  sentTo: (name: string) => `Sent to ${name}`,
  burned: "Burned",
  recipientAndOthers: (name: string, count: number) =>
    count === 1 ? `${name} and 1 other` : `${name} and ${count} others`,
  transferTo: (name: string) => `Transfer to ${name}`,
  transferFrom: (name: string) => `Transfer from ${name}`,
  alreadyDeducted: "Already deducted",
  totals: { received: "Total received", sent: "Total sent", fees: "Total fees" },
  categories: {
    selfTransfer: "Sent to yourself",
    incomplete: "Balance change",
    received: "Received",
    sent: "Sent",
    merged: "Funds merged",
    giftCreated: "Gift created",
    giftClaimed: "Gift claimed",
    giftCanceled: "Gift canceled",
    giftReceived: "Gift received",
    swapped: "Swapped",
    paymentCanceled: "Payment canceled",
    offerCanceled: "Swap offer canceled",
    fee: "Network fee",
  },
});
