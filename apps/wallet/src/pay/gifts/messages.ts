import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("pay/gifts", {
  gifts: "Gifts",
  gift: "Gift",
  about: "Send money as a link, even to someone who doesn’t have a wallet yet.",
  createGift: "Create gift",
  claimGift: "Claim gift",
  yourGifts: "Your gifts",
  empty: "You haven’t created any gifts yet.",
  refreshFailed: "Couldn’t update your gifts",
  states: { claimable: "Unclaimed", claimed: "Claimed", cancelled: "Canceled" },
  pending: "Pending",
  needsAttention: "Needs attention",
  notCreatedTitle: "This gift may not have been created",
  notCreatedText:
    "The wallet closed before it could confirm this gift. If it isn’t among your gifts, no funds were moved.",
  dismiss: "Dismiss",
  overdue: "Your gift is still unclaimed",
  overdueText: "Gifts don’t expire. Share the link again, or cancel the gift to get the funds back.",
  reminderDue: "Reminder due",
  dismissReminder: "Dismiss reminder",
  viewGift: "View gift",
  amountWithNote: (amount: string, note: string) => `${amount} · ${note}`,

  note: "Private note",
  noteHint: "Only you can see this note.",
  noteTooLong: "Shorten the note to about 50 characters or fewer",
  remindOn: "Remind me if unclaimed by",
  remindHint: "Gifts don’t expire. You can cancel a gift until it’s claimed.",
  remindProblems: { invalid: "Enter a date with a four-digit year", past: "Choose today or a later date" },
  supportedWallets:
    "The recipient claims the gift in a browser. Most Android, iOS and desktop wallets can’t claim it.",
  showLink: "Show gift link",
  review: "Review",
  reviewGift: "Review gift",
  reminder: "Reminder",
  holdToCreate: "Hold to create gift",
  loadingLink: "Your gift is confirmed, but its link couldn’t be loaded yet",

  secretTitle: "Treat this link like cash",
  secretText: "Anyone who has it can claim the gift, so share it only with the recipient.",
  link: "Gift link",
  code: "Gift code",
  copyLink: "Copy link",
  remindsOn: (date: string) => `You’ll see a reminder on ${date} if the gift is still unclaimed.`,
  cancel: {
    label: "Cancel gift",
    title: "Cancel this gift?",
    details:
      "The funds return to your balance, minus a network fee. Someone can still claim the gift until the cancellation is confirmed.",
    failed: "The gift wasn’t canceled",
  },
  outcomes: {
    claimed: "This gift was claimed. The public ledger doesn’t show who claimed it.",
    cancelled: "You canceled this gift. The funds were returned to your balance, minus the network fee.",
  },
  notFound: "This gift isn’t in this account.",

  claimField: "Gift link or code",
  claimHint: "Paste or scan it. Older transfer codes also work.",
  scan: "Scan QR code",
  checking: "Checking this gift…",
  notGift: "This isn’t a gift link or code",
  claimFailed: "Couldn’t claim this gift",
  viewOnly: "A view-only account can’t create or claim gifts. Switch to another account.",
  otherGift: "Enter another gift",
  tryAgain: "Try again",

  welcomeTitle: "You’ve received a gift",
  welcomeCreate: "Create a MobileCoin wallet to claim it. All you need is a password.",
  welcomeUnlock: "Unlock your wallet to claim it.",
  createWallet: "Create wallet",
  haveWallet: "I already have a wallet",
  unlockWallet: "Unlock wallet",
  readyToClaim: "Ready to claim",
  noLongerAvailable: "No longer available",
  lookupPrivacy:
    "When you check a gift, the network’s server can learn your IP address and which gift you checked. It never receives the gift code.",
  problems: {
    claimed: {
      title: "This gift was already claimed or canceled",
      text: "A gift can be claimed only once. If you didn’t claim it, contact the sender.",
    },
    cancelled: { title: "This gift was canceled", text: "The funds were returned to the sender." },
    pending: {
      title: "This gift isn’t on the network yet",
      text: "Try again in a minute. If it still doesn’t appear, it may be for a different network.",
    },
    invalid: {
      title: "This gift link isn’t valid",
      text: "It may be incomplete or for a different network. Ask the sender to share it again.",
    },
    unavailable: {
      title: "Couldn’t check this gift",
      text: "You can continue. The wallet checks the gift again before you claim it.",
    },
  },
});
