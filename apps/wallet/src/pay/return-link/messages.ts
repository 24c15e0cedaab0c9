import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("pay/return-link", {
  returnTo: (host: string) => `Return to ${host}`,
});
