import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("settings/accounts", {
  title: "Accounts and backup",
  continue: "Continue",
  phraseVerified: (date: string) => `Recovery phrase verified on ${date}`,
  phraseDue: (date: string) => `Verify your recovery phrase again. Last verified on ${date}`,
  phraseUnverified: "Recovery phrase not verified",
  viewOnly: "View-only account. Its spend key is on another device",
  addAccount: "Add account",
  notFound: "Account not found",
  notFoundText: "This account may have been removed.",
  allAccounts: "View all accounts",

  backup: "Backup file",
  backupText:
    "A backup contains all your accounts, plus the data that a recovery phrase can’t restore: contacts, notes, gift reminders and settings. It’s encrypted with your current password.",

  wallet: "This wallet",
  changePassword: "Change password",
  changePasswordDetail: "Used to unlock the wallet in this browser",
  currentPassword: "Enter your current password.",
  newPassword: "New password",
  passwordChanged: "Password changed",
  passwordChangedText:
    "Existing backup files still use your old password. If you unlocked with a passkey, set it up again in Security.",

  erase: "Erase wallet",
  eraseDetail: "Remove all wallet data from this browser",
  eraseText:
    "This removes all accounts, contacts, notes and settings from this browser, except for your language and theme. Your funds stay on the network, and you’ll need your recovery phrases or a backup to access them.",
  eraseWarningTitle: "You could lose your funds",
  eraseWarning: (accounts: string) =>
    `You haven’t verified the recovery phrase for ${accounts}. Without it or a backup, those funds will be lost permanently.`,
  eraseAcknowledge: (accounts: string) =>
    `I can restore ${accounts} another way, or there are no funds to lose`,
  holdToErase: "Hold to erase wallet",

  name: "Account name",
  nameHint: "Only you can see this name.",
  nameRequired: "Enter a name for this account.",
  phrase: "Recovery phrase",
  viewPhrase: "View recovery phrase",
  viewPhraseDetail: "Requires your password",
  verifyPhrase: "Verify recovery phrase",
  accountLabel: (name: string) => `Account: ${name}`,

  remove: "Remove account",
  removeText:
    "This removes the account and its data from this browser. Its funds stay on the network, and you can restore it with its recovery phrase.",
  removeViewOnlyText: "This removes the account from this browser. The signing device isn’t affected.",
  openPayments: "Payments in progress may still be confirmed",
  openPaymentsText:
    "Removing this account doesn’t cancel its payments. Check their status before you remove it, so that you don’t pay twice.",
  removePassword: "Enter your password to remove this account.",
  removeLastText: "This is your only account. To remove it, erase the wallet.",

  addText:
    "Each account has its own address, balance and recovery phrase. The blockchain doesn’t link your accounts.",
  addNameHint: "For example, Savings or Rent. Only you can see this name.",
  createAccount: "Create account",
  restoreAccount: "Restore an account",
  importBackupName: (name: string) =>
    `If the backup adds one account, it will be named “${name}”. If it adds several, they keep their names.`,
  importBackupText:
    "Enter the password for this backup. Accounts and data that aren’t in this wallet yet will be added. Your settings won’t change.",

  move: {
    title: "Move recovered funds",
    intro:
      "Move these funds to this account’s own address, and they’ll appear without a scan whenever you restore it. You pay only the network fee.",
    several: (count: string) =>
      `This takes ${count} payments, each with its own fee. Return to this page after each one.`,
    action: (amount: string) => `Move ${amount}`,
    hold: "Hold to move funds",
    otherWallet:
      "The funds stay in this account, but another wallet with the same recovery phrase may no longer show them.",
    waiting: "Waiting for a pending payment to finish",
    checking: "Checking for funds to move…",
    failed: "Couldn’t check for funds to move. Try again later.",
    done: "If you restore this account, its available balance will appear without a scan.",
    dust: "The remaining recovered funds are too small to cover the fee for moving them.",
  },
  subaddressSearch: {
    offer:
      "This account received funds at an address that another wallet created. Searching for it can take a few minutes.",
    start: "Search addresses",
    stop: "Stop search",
    complete: "Address search complete",
    incomplete:
      "The search is complete, and your balance includes any funds that it found. At least one address is still unknown. If another wallet shows more funds, send them from there to this wallet. If this account received invoice payments, recover them with the wallet service.",
  },
  scan: {
    title: "Recovery scan",
    detail: "Find funds received in another wallet",
    offerTitle: "Used this recovery phrase in another wallet?",
    offerText:
      "Funds received in the desktop wallet, through a shop’s invoices or through another Fog provider may not appear until you run a recovery scan.",
    providerTitle: "Your Fog provider has changed",
    providerText: "Funds sent to your old address may not appear until you run a recovery scan.",
    missingTitle: "Your balance may be too low",
    missingText: "Your Fog provider did not deliver one of your payments. Scan all blocks to find it.",
    offerAction: "Scan for funds",
    dismiss: "Dismiss",
    view: "View scan",
    intro:
      "Payments to this wallet’s address appear automatically. A recovery scan checks the ledger for funds that the same recovery phrase received in other wallets. It can also correct a wrong balance.",
    cost: "The scan can take a long time and use a lot of data, so Wi-Fi is best.",
    privacy: "Who can see this scan",
    server: "Server",
    pausing:
      "You can use the wallet during the scan. Locking the wallet stops it, and the next scan continues from there.",
    start: "Start scan",
    starting: "Starting scan…",
    progress: (blocks: string, total: string) => `Scanned ${blocks} of ${total} blocks`,
    running: "Recovery scan in progress",
    paused: "Recovery scan paused",
    pause: "Pause",
    resume: "Resume",
    failed: "Recovery scan interrupted",
    failedText: "Resume once the network is reachable. The scan continues where it stopped.",
    complete: "Recovery scan complete",
    completeText: (blocks: string) =>
      `Scanned ${blocks} blocks. Any funds found are now in your balance. Scan again if you receive more at an old address.`,
    scanAgain: "Scan new blocks",
    repair: "Correct a wrong balance",
    notNeeded: "No scan needed",
    notNeededText: "This account already checks every block for payments.",
  },
});
