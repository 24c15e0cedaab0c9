import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("settings/devices", {
  title: "Other devices",
  intro:
    "You can use the same recovery phrase on several devices. Each one has full access to the account’s funds.",
  detected: "Funds were sent from another device",
  used: "Activity from another device",
  detectedText:
    "If this wasn’t you, someone else has your recovery phrase. Create a new account now and send all your funds to it.",
  wasMe: "It was me",
  wasNotMe: "It wasn’t me",
  none: "No payments from other devices detected",
  unchecked: (names: string) => `Not checked yet: ${names}`,
  uncheckedText:
    "An account must be up to date to be checked. A Ledger or view-only account also needs its signing device to check new funds.",
  allAccounts:
    "All your accounts are checked while the wallet is unlocked. The server can see that these requests come from the same device.",
  detection: "How detection works",
  detectionText:
    "This wallet records the payments it sends. Any other payment since you added the account must have come from another device. It can’t detect someone who only views your account.",
  syncing: "What syncs between devices",
  syncedBalance: "Your balance and activity sync automatically from the ledger.",
  notSynced: "Contacts and notes don’t sync. Use a backup file to transfer them.",
  conflict:
    "If two devices spend the same funds at once, one payment succeeds and the other is retried automatically.",
});
