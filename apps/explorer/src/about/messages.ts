import { defineMessages } from "@mobilecoin-ts/ui";

export const messages = defineMessages("about", {
  title: "About",
  privacyTitle: "What stays private",
  privacyIntro: "The ledger hides the following from everyone who reads it, including this explorer:",
  amounts: "Amounts.",
  amountsDetail:
    "Each output stores its amount as a commitment. Nodes verify that each transaction balances without learning its amounts.",
  senders: "Senders.",
  sendersDetail:
    "Spending an output adds only a key image to the ledger, which doesn’t show which output was spent.",
  recipients: "Recipients.",
  recipientsDetail: "Each output has a one-time key that only the recipient can link to their address.",
  transactions: "Transactions.",
  transactionsDetail:
    "A block mixes the outputs and key images of all its transactions and stores no transaction hashes. If a block has only one transaction, they all belong to it.",
  exceptions: "Mints, burns and minting rules are public.",
  servers:
    "Servers learn more than the ledger shows. A node sees the IP address that submits a transaction. A Fog service sees which blocks contain a wallet’s payments, and can often tell which output was spent. A simulated enclave hides nothing from its operator.",
  privacySummary: "The ledger doesn’t show the amounts, senders or recipients of payments.",
  learnMore: "Learn more",
  api: "HTTP API",
  apiDetail:
    "All data in this explorer comes from a public API that any client or website can use. Large numbers are decimal strings, and bytes are hex-encoded.",
  document: "API reference (OpenAPI)",
  examples: {
    status: "Chain status",
    block: "Block details",
    archive: "Archive file, for independent verification",
    events: "Stream of new blocks",
  },
  address: "Explorer API URL",
  addressHint: "The explorer loads its data from this URL. The setting is saved in this browser.",
  invalidUrl: "Enter a valid URL.",
  save: "Save",
  reset: "Reset to default",
  saved: "API URL updated.",
  appearance: "Appearance",

  theme: "Theme",
  themes: { system: "System", light: "Light", dark: "Dark" },
  licenses: "Licenses",
});
