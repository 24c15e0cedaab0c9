import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("home", {
  title: "Home",
  send: "Send",
  receive: "Receive",
  updatedJustNow: "Updated just now",
  updated: (when: string) => `Updated ${when}`,
  updating: "Updating…",
  notUpdated: "Showing your last known balance",
  asOfBlock: (block: string) => `Balance as of block ${block}`,
  delayed: "Updates are delayed",
  delayedExplanation: (blocks: string) =>
    `The server is ${blocks} ${blocks === "1" ? "block" : "blocks"} behind the network, so recent payments may be missing.`,
  offline: "Offline",
  tryAgain: "Try again",
  unreachable: "Can’t reach the network",
  unreachableAdvice:
    "Your balance hasn’t loaded yet, but your funds aren’t affected. The wallet will keep retrying.",
  checkConnection: "Check your connection.",
  archivedPayments: "Payments before the resync",
  loading: "Loading your balance. The first time takes a few seconds.",
  available: (amount: string) => `${amount} available to send`,
  availableExplanation: "The rest is reserved for pending payments or open swap offers.",
  /** Shown for view-only accounts. */
  unverified: (amount: string) =>
    `Another ${amount} was received. Sync with your signing device to check that it’s unspent.`,
  openSigning: "Open offline signing",
  otherTokens: "Other tokens",
  hide: "Hide balances",
  hiddenToast: "Balances will be hidden each time you open the wallet",
  undo: "Undo",

  account: "Account",
  accounts: "Accounts",
  addAccount: "Add account",
  manageAccount: (name: string) => `Manage ${name}`,
  switchFailed: "Couldn’t switch accounts. Try again.",
  selected: "Selected",
  notBackedUp: "Not backed up",

  backupTitle: "Back up your recovery phrase",
  backupExplanation:
    "You’ll need it to recover your funds if you lose this device or clear your browser data.",
  backUp: "Back up now",

  otherDeviceTitle: "Activity from another device",
  otherDeviceExplanation: (count: number) =>
    count === 1
      ? "This browser has no record of making this transaction. That’s expected if you also use this account elsewhere."
      : `This browser has no record of making these ${count} transactions. That’s expected if you also use this account elsewhere.`,
  otherDeviceMore: (count: number) => `${count} more in Activity`,
  recognized: "It was me",
  notRecognized: "It wasn’t me",
  secureTitle: "Move your funds to a new account",
  secureExplanation:
    "If you didn’t make this transaction, someone else may have your recovery phrase or keys and can spend this account’s funds. Changing your password won’t stop them.",
  secureSteps: {
    create:
      "Create a new account with a new recovery phrase. Use another device if you don’t trust this one.",
    move: "Send your full balance of each token to the new account as soon as you can.",
    share: "Stop using this account’s address, and give your contacts the new one.",
  },

  faucetExplanation: "Test MOB is free and has no real value.",
  faucetRequest: "Get test MOB",
  faucetResults: {
    sent: "Test MOB is on its way",
    unreachable: "Couldn’t reach the faucet. Check your connection and try again.",
    rateLimited: "The faucet has reached its limit. Try again later.",
    failed: "The faucet couldn’t complete your request. Try again later.",
  },

  activity: "Activity",
  seeAll: "See all",
  empty: "No activity yet. Share your address to receive your first payment.",
  emptyTestNetwork: "No activity yet. To try the wallet, get some test MOB. It’s free and has no real value.",
  unchecked: (amount: string) => `${amount} not checked yet`,
  otherAccountTitle: (name: string) => `Activity in ${name} from another device`,
  reviewActivity: "Review activity",
  moreNotices: "Show more notices",
  fewerNotices: "Show fewer notices",
  saveFailedAdvice:
    "Your funds aren’t affected. Check that this device has free storage. The wallet will keep retrying.",
});
