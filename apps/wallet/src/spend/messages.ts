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
});
