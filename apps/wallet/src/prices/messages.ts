import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("prices", {
  title: "Local currency",
  disclosure: (provider: string) =>
    `Prices come from ${provider}. It sees your IP address, your currency, this wallet’s website and when you have the wallet open. It never sees your addresses, balances or payments.`,
  currency: "Currency",
  currencyOption: (code: string, name: string) => `${code} – ${name}`,
  turnOn: "Turn on",
  turnOff: "Turn off",
  saveFailed: "The wallet couldn’t save this setting. Try again.",
  approximately: (value: string) => `≈ ${value}`,
  testFunds: "(test funds, no real value)",
});
