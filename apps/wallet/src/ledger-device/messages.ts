import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("ledger-device", {
  connect: "Connect a Ledger",
  connectText: "Your spending key stays on your Ledger, and you approve every payment there.",
  steps: {
    plugIn: "Plug in your Ledger and unlock it.",
    openApp: "Open the MobileCoin app on it, and close Ledger Live.",
    allow: "Select Connect, choose your Ledger, and allow the sync on the device.",
  },
  connectNote: "This browser stores a view key that shows your balance and activity.",
  startText: "Your Ledger is connected. The wallet scans blocks to find this account’s funds.",
  options: {
    title: "Advanced options",
    index: "Account index",
    indexHint: "Each index is a separate account. Your Ledger can show only the address of account 0.",
    indexInvalid: "Enter a whole number, such as 0 or 1",
    fog: "Use a Fog address",
    fogHint:
      "Lets mobile wallets find your funds if you restore this account there. Creating the address briefly exposes your spending key to this computer, so use only one that you trust.",
  },
  connectAction: "Connect",
  connectFailed: "Couldn’t connect to your Ledger",
  unsupported: "This browser can’t connect to a Ledger",
  passwordText: "Your password encrypts your account’s view key in this browser.",

  prompts: {
    connecting: "Connecting to your Ledger",
    keyImages: "Checking your funds on your Ledger",
    approveSync: "Allow the sync on your Ledger",
    approveTransaction: "Review the payment on your Ledger",
    signing: "Signing. Keep your Ledger plugged in.",
  },
  progress: (current: string, total: string) => `${current} of ${total}`,
  blindAdvice:
    "On this network, your Ledger can’t show the amount or the recipient. It shows only this hash, so approve the payment only if you trust this computer.",
  hash: "Transaction hash",
  alteredAddress: (address: string) =>
    `Your Ledger doesn’t know the recipient’s Fog server, so it shows their address as ${address}.`,
  ownFundsAdvice: (address: string) =>
    `These funds stay in your account, so your Ledger shows “Receive” with your address, ${address}. Check the fee before you approve.`,
  reviewAdvice: "Approve it only if the amount, recipient and fee on the device are correct.",
  cancel: "Cancel",
  confirm: "Confirm on Ledger",
  notSent: "Not sent. No funds have left your account.",

  address: {
    title: "Verify on Ledger",
    setFog: (setting: string) =>
      `In the MobileCoin app on your Ledger, open Settings, choose “${setting}” and press both buttons.`,
    compare: "Open Address and compare every page.",
    mismatch: "If anything differs, don’t use this address.",
    unknownFog: "Your Ledger doesn’t know this Fog server, so it can show your address only without Fog.",
    otherIndex:
      "Your Ledger can show only the address of account 0. To verify this account, connect your Ledger to a second computer and compare the addresses.",
  },

  unverifiedTitle: "Your balance may be incomplete",
  unverified: (amounts: string) =>
    `This account received ${amounts}, including any change, that isn’t in your balance yet. Your Ledger needs to check whether it has been spent.`,
  unverifiedHidden:
    "This account received funds that aren’t in your balance yet. Your Ledger needs to check whether they have been spent.",
  verify: "Check with Ledger",
  verifyFailed: "Couldn’t check your balance",

  account: "Ledger account",
  accountText:
    "The recovery phrase is the one you wrote down when you set up your Ledger. Never enter it in this wallet.",
  removeText: "This removes the account from this browser. You can add it again with your Ledger.",
  unavailable:
    "Gifts, swaps and offline signing aren’t available for a Ledger account. Switch to another account.",
});
