import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("settings/privacy", {
  title: "Privacy log",
  intro:
    "See what servers and other people can learn when you use the wallet. This log is encrypted, and is stored in this browser and in the backups that you download.",
  simulated: "This is a development network",
  simulatedDetail: "It has no secure enclaves, so its operator can read all of your wallet’s requests.",
  empty: "Nothing has been logged yet.",
  clear: "Clear log",
  clearTitle: "Clear the privacy log?",
  clearDetail:
    "This deletes the log from this browser, but not from existing backups. It doesn’t change what others have already learned.",
  cancel: "Cancel",
  roles: {
    fog: (host: string) => `Fog at ${host}`,
    node: (host: string) => `the node at ${host}`,
    reports: (host: string) => `the recipient’s Fog at ${host}`,
    server: (host: string) => host,
    rates: (host: string) => host,
    recipient: (_host: string) => "the recipient",
    ledger: (_host: string) => "anyone reading the public ledger",
  },
  actions: {
    sync: "Synced your account",
    pay: "Sent a payment",
    createGift: "Created a gift",
    inspectGift: "Checked a gift",
    claimGift: "Claimed a gift",
    cancelGift: "Canceled a gift",
    createOffer: "Created a swap offer",
    takeOffer: "Accepted a swap offer",
    cancelOffer: "Canceled a swap offer",
    merge: "Merged funds",
    rates: "Updated the exchange rate",
  },
  learned: {
    allRequests: "Servers could read all of your wallet’s requests.",
    spentCoins:
      "Servers learned your IP address, that you sent a transaction, and possibly which coins you spent.",
    offerCoin: "Servers learned your IP address, and possibly which coin funds your offer.",
    thatYouPay: "Servers learned your IP address and that you sent a transaction.",
    gift: "Servers learned your IP address and which gift you checked.",
    paymentCount:
      "Servers learned your IP address, when you were online, and roughly how many payments arrived.",
    internetAddress: "The server learned your IP address and when you connected.",
  },
  hidden: {
    paymentAmount:
      "The recipient and the amount stayed hidden from servers and the public, except for a burn.",
    ownPayments: "Your balance, and which payments are yours, stayed hidden.",
    balance: "Your balance stayed hidden from servers.",
    payer: "The public ledger doesn’t show that it was you.",
  },
  times: (times: string) => `${times} times`,
});
