import { defineMessages } from "@mobilecoin-ts/ui";

export const messages = defineMessages("shell", {
  blocks: "Blocks",
  tokens: "Tokens",
  network: "Network",
  verify: "Verify",
  about: "About",
  replaced: "The chain has changed",
  replacedDetail:
    "The server no longer has some blocks that it reported earlier, so the explorer has reloaded its data. This is normal after a devnet is reverted. On a public network, blocks are final, so compare with another explorer.",
  localNetwork: "Local test network",
  backToTour: "Back to the tour",
  dismiss: "Dismiss",
  noPage: "This page doesn’t exist.",
  toBlocks: "View latest blocks",
  title: "Page not found",
  drop: "Drop the file to verify it",
});
