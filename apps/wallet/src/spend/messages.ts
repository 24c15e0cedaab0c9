import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("spend", {
  fee: "Network fee",
  total: "Total",
  youReceive: "You receive",
  remaining: "Remaining balance",
  account: "Account",
  sending: "Sending…",
  cannotPrepare: "Couldn’t prepare this payment",
  tryAgain: "Try again",
  passwordRequired: (amount: string) => `Password required for ${amount} or more.`,
  unusualFee: {
    title: "The network fee is unusually high",
    advice:
      "This may be temporary, or a server may be reporting a false fee. Try again later, unless you’re sure that you want to pay it.",
    usual: "Usual fee",
    allow: "Allow this fee",
  },
  repeats: {
    alreadyPaid: "You already sent a payment for this request",
    alreadyPaidAddress: "You already sent a payment to this address",
    alreadyPaidAdvice: "Continue only if you want to send another payment.",
    invoiceAdvice: "Before you pay again, open the checkout page to see the invoice’s current status.",
    paidInFull: "You already paid this request in full",
    paidInFullAdvice: "Continue only if you want to pay it again.",
    sentInTotal: (amount: string) => `You sent ${amount} in total.`,
    sentInBatch:
      "A payment to several recipients included this request, but its share isn’t known on this device.",
    includesAccounts: (names: string) => `This includes payments from your other accounts: ${names}.`,
    lastPaidOn: (day: string) => `Your last payment was on ${day}.`,
    justPaid: "You just paid this recipient",
    justPaidText: (amount: string) =>
      `Your payment of ${amount} was confirmed. If you continue, you’ll send another payment.`,
    earlierPayment: "You already started a payment to this recipient",
    earlierPaymentText: (amount: string) =>
      `Your payment of ${amount} hasn’t been confirmed. If you continue, both payments could go through.`,
    viewPayment: "View payment",
    fromAccount: (name: string) => `The earlier payment is from your account “${name}”.`,
    earlierGift: "You already started a gift of this amount",
    morePayments: (count: number) =>
      count === 1 ? "There is 1 more payment like it." : `There are ${count} more payments like it.`,
    notSent: "This payment wasn’t sent, because it may repeat another one",
  },
});
