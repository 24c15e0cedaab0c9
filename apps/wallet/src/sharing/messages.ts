import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("sharing", {
  otherWallets: "Formats for other wallets",
  appLink: "App link",
});
