export { listTestRecipients } from "../recipients/test-recipient.ts";
