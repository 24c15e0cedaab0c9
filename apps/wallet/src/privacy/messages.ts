import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("privacy", {
  learned: "Can see",
  notLearned: "Can’t see",
  facts: {
    internetAddress: "Your IP address and approximate location",
    connectionTimes: "When and how often you connect",
    rateTimes: "When and how often you request prices",
    paymentCount: "Roughly how many payments you received since the last sync, and how many coins you hold",
    thatYouPay: "That someone at your IP address is sending a payment, and which block contains it",
    someonePays: "That someone at your IP address is about to pay one of its users",
    amount: "The amount and time of the payment",
    sender: "Your address, which identifies you as the sender",
    transaction: "That a payment took place, its block and its fee",
    giftClaimed: "That the gift was claimed, and when",
    site: "The website that hosts your wallet",
    allRequests:
      "Everything in your requests, including who you pay and which payments and coins are yours, because this network has no secure enclaves",
    balance: "Your balance",
    ownPayments: "Which incoming payments are yours",
    payer: "The sender",
    payee: "The recipient’s address",
    amounts: "Any amounts",
    otherPayments: "Your other payments",
    accounts: "Anything about your accounts",
    spentCoins: "Often which coins you spend, and roughly when you received them",
    linkedPayments: "That your payments come from the same wallet",
    scanStart: "That you’re scanning, and the start date, which suggests your account’s age",
    gift: "Which gift you checked",
    burn: "The amount and the memo of the burn",
    paymentAmount: "The amount, unless it’s burned",
  },
});
