/** The deliberate breaks since the previous release. Each value is the anchor of its step in docs/upgrading.md. */

/** The programs that no longer work, by the path of their page or example file. */
export const EXCUSED_PROGRAMS: Readonly<Record<string, string>> = {
  "docs/reference/low-level-wallet.md": "the-low-level-wallet",
  "docs/reference/networks.md": "the-low-level-wallet",
  "docs/sdk/api/tasks/react.md/block-7.tsx": "receipts-and-requests",
  "docs/sdk/api/tasks/react.md/block-8.tsx": "receipts-and-requests",
  "docs/sdk/api/tasks/receive.md/block-7.tsx": "receipts-and-requests",
  "docs/sdk/api/tasks/receive.md/block-8.tsx": "receipts-and-requests",
  "docs/sdk/bot.md": "servers-that-credit-payments",
  "docs/sdk/migrate-chat.md": "receipts-and-requests",
  "docs/sdk/receive.md": "receipts-and-requests",
};

/** The incompatible changes to the wallet service's routes, as `findOpenApiBreaks` reports them. */
export const EXCUSED_ROUTES: Readonly<Record<string, string>> = {
  "POST /keys body.scopes: lower maxItems": "wallet-services",
  "POST /keys body.allowed_addresses: lower maxItems": "wallet-services",
  "POST /keys/change body.settings.scopes: lower maxItems": "wallet-services",
  "POST /keys/change body.settings.allowed_addresses: lower maxItems": "wallet-services",
};

/** The CLI's removed commands and options, as lines of the release's `flags.txt`. */
export const EXCUSED_FLAGS: Readonly<Record<string, string>> = {
  "ledger convert: --format-version": "validators",
  "fog-view: --enclaves": "separate-fog-servers",
  "fog-ledger: --enclaves": "separate-fog-servers",
};
