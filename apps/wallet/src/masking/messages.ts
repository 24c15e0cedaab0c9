import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("masking", {
  hidden: "Hidden amount",
});
