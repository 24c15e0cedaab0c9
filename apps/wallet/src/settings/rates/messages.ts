import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("settings/rates", {
  intro:
    "See what your MOB is worth and enter amounts in your own currency. Prices are available for MOB only.",
  price: (amount: string, value: string) => `${amount} ≈ ${value}`,
  priceTime: (time: string) => `Price as of ${time}. It updates every 5 minutes while the wallet is open.`,
  waiting: "No price yet",
  waitingAdvice: (provider: string) =>
    `The wallet hasn’t received a recent price from ${provider}. It tries again every 5 minutes.`,

  custom: "Use a custom price source",
  url: "Price URL",
  urlHint:
    "A URL that returns the MOB price as JSON. Its server sees your IP address and when you use the wallet.",
  urlInvalid: "Enter a full URL that starts with https://",
  load: "Load prices",
  reload: (host: string) => `Restart to connect to ${host}`,
  reloadAdvice:
    "The wallet must restart before it can use a new server. Come back afterward to select the price.",
  selectPrice: "Which value is the price of 1 MOB?",
  noNumbers: "The response has no prices. Check the provider’s documentation for the right URL.",
  currencyCode: "Currency code",
  currencyHint: "Three letters, such as USD, EUR or CHF",
  currencyInvalid: "Enter a valid currency code",
  failed: "Couldn’t load prices",
  httpError: (status: number) =>
    `The server returned error ${status}. It may need an API key in the URL, or you may have reached its rate limit.`,
  errors: {
    Unreachable:
      "The server is unreachable or doesn’t accept requests from other websites. Check the URL and your connection.",
    TooLong: "The response is too large. Use a URL that returns only the MOB price.",
    NoJson: "The response isn’t JSON. Use the provider’s API URL, not a web page.",
    NoNumber: "The response no longer has the price you selected. Select it again.",
  },
});
