import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("pay/amount", {
  amount: "Amount",
  token: "Token",
  max: "Max",
  available: (amount: string) => `${amount} available`,
  problems: {
    nothing: "Enter an amount above 0",
    form: "Enter a number, such as 12.5",
    unit: "This unit doesn’t match the selected currency",
    tooLarge: "This amount is too large",
  },
  ambiguous: (options: string) => `Did you mean ${options}? Enter it that way.`,
  tooManyPlaces: (limit: number) =>
    limit === 0
      ? "Enter a whole number"
      : `Enter at most ${limit} decimal ${limit === 1 ? "place" : "places"}`,
  belowFee: (fee: string) =>
    `Enter more than ${fee}. The recipient pays that network fee out of this amount.`,
  withAvailable: (problem: string, amount: string) => `${problem}. You have ${amount} available.`,
  shortfalls: {
    balance: "This is more than your balance",
    reserved: "Part of your balance is reserved for a pending payment, gift or swap offer",
    fee: "Not enough left for the network fee",
    inPieces: "This amount is spread over too many small deposits for one payment",
  },
  enterIn: (currency: string) => `Enter in ${currency}`,
  showLocalCurrency: "Show in local currency",
  noPrice: (symbol: string) => `No current price is available. Enter the amount in ${symbol}.`,
});
