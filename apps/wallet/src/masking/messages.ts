import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("masking", {
  show: "Show balances",
  hidden: "Hidden amount",
});
