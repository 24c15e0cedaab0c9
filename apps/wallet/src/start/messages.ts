import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("start", {
  accountName: "My account",
  back: "Back",
  continue: "Continue",
  done: "Done",
  tryAgain: "Try again",

  welcomeTitle: "Welcome to MobileCoin",
  welcomeText: "Send and receive private payments. There’s no sign-up, and your keys stay in this browser.",
  createWallet: "Create wallet",
  haveWallet: "I already have a wallet",

  password: "Password",
  confirmPassword: "Confirm password",
  passwordHint: "Unlocks the wallet on this device. Use at least 8 characters, such as four random words.",
  passwordTooShort: "Use at least 8 characters.",
  passwordTooEasy: "This password is easy to guess. Try a few unrelated words.",
  passwordMismatch: "The passwords don’t match.",
  show: "Show",
  hide: "Hide",
  showPassword: "Show password",
  hidePassword: "Hide password",
  capsLock: "Caps Lock is on.",
  enterPassword: "Enter your password",

  request: "Payment request",
  requestLocked: "Unlock your wallet to review it. Nothing is sent until you confirm.",
  requestNoWallet:
    "This browser has no wallet yet. Restore yours, or pay from another wallet app. A new wallet starts empty, so you’d need to add funds first.",
  returnTo: (host: string) => `Return to ${host}`,
  unlockTitle: "Welcome back",
  unlock: "Unlock",
  unlockWithPasskey: "Unlock with passkey",
  orPassword: "or use your password",
  forgotPassword: "Forgot password?",

  forgotTitle: "Forgot your password?",
  forgotText:
    "Your password can’t be reset, because only you know it. You can restore your wallet with your recovery phrase, or with a backup file and its password.",
  forgotWarningTitle: "Restoring replaces this wallet",
  damagedWarning: "All accounts, contacts and notes in this browser will be replaced.",
  forgotWarning:
    "All accounts, contacts and notes in this browser will be replaced. Download a backup first, in case you remember the password later.",
  downloadBackup: "Download backup",
  backupDownloaded: "Backup downloaded",
  restoreWallet: "Restore wallet",

  restoreTitle: "Restore your wallet",
  restoreText: "Enter your recovery phrase one word at a time, or paste the whole phrase.",
  wordLabel: (position: number) => `Word ${position}`,
  editWord: "Edit word",
  suggestions: "Suggested words",
  prefixHint: "You only need the first four letters of each word.",
  enteredWords: "Words entered",
  wordCount: (count: number) => (count === 1 ? "1 word entered" : `${count} words entered`),
  phraseValid: "This recovery phrase is valid",
  shortPhrase: (count: number) => `Does your phrase have only ${count} words?`,
  shortPhraseAdvice:
    "Most recovery phrases have 24 words. Part of a phrase can look valid, but it opens a different, empty account. If your copy has more words, enter the rest.",
  useShortPhrase: (count: number) => `Continue with ${count} words`,
  rootEntropy: "Root entropy can’t be checked for typos",
  rootEntropyAdvice:
    "A single wrong character opens a different, empty account. Compare every character with your copy.",
  invalidRootEntropy: "This root entropy isn’t valid",
  invalidRootEntropyAdvice: (count: number) =>
    `Root entropy has 64 characters and uses only 0–9 and a–f. Characters entered: ${count}.`,
  unknownWord: (position: number, word: string) => `Word ${position}, “${word}”, isn’t a valid word`,
  unknownWordAdvice: "Check the spelling against your written copy.",
  wrongLength: (count: number) => (count === 1 ? "Found 1 word" : `Found ${count} words`),
  wrongLengthAdvice: "A recovery phrase usually has 12 or 24 words. Check for missing or repeated words.",
  wrongChecksum: "This recovery phrase isn’t valid",
  wrongChecksumAdvice:
    "Each word is valid, but one may be wrong or two may be in the wrong order. Check them against your written copy.",
  corrections: "Choose a correction only if it matches your written copy:",
  useWord: (position: number, word: string) => `Change word ${position} to “${word}”`,
  swapWords: (position: number) => `Swap words ${position} and ${position + 1}`,
  chooseFile: "Choose a backup or phrase file",
  dropFile: "You can also drop a file here.",
  fileTooLarge: "This file is too large to be a backup or recovery phrase.",
  newPasswordTitle: "Create a password",
  newPasswordText: "Your password encrypts your recovery phrase in this browser.",

  otherWallets: {
    signalTitle: "Coming from Signal?",
    signalPhrase:
      "In Signal, open Settings, then Payments, and choose Recovery phrase from the menu. Enter those 24 words. Your Signal PIN and backup key won’t work here.",
    signalScan:
      "Signal uses a different address for the same account, so your balance may be incomplete until you run a recovery scan. Payments sent to you in Signal later may need another scan.",
    signalLimits:
      "Names and notes from Signal won’t appear. After you send from this wallet, Signal may no longer show your full balance.",
    desktopTitle: "Coming from the desktop wallet?",
    desktopPhrase:
      "Enter your account’s 24-word phrase. For an older account, paste its 64-character entropy instead. Never enter the phrase of a hardware wallet.",
    desktopScan:
      "Unless you turned on MobileCoin’s Fog service for that account, you’ll get a new address here, and your balance won’t appear until you run a recovery scan. Later payments to your old address need another scan.",
    desktopLimits:
      "Contacts and unclaimed gift codes won’t appear. Cancel those gift codes in the desktop wallet first.",
  },

  backupTitle: "Restore from backup",
  backupText: (name: string) => `Enter the password you used when you saved “${name}”.`,

  noAccountTitle: "Add an account",
  noAccountText: "This wallet doesn’t have an account yet.",
  createAccount: "Create account",
  restoreAccount: "Restore from recovery phrase",

  failedTitle: "Couldn’t open the wallet",

  phraseTitle: "Your recovery phrase",
  phraseText: (count: number) =>
    `These ${count} words restore your account on any device if this one is lost or damaged. Anyone who has them can take your funds.`,
  phrasePrivate: "Make sure no one can see your screen.",
  phrasePaper: "Write the words on paper. Photos and notes apps are easier for others to access.",
  phraseNeverShare: "Never share them. No support team will ever ask for them.",
  holdToReveal: "Hold to reveal",
  hidePhrase: "Hide phrase",
  phraseHidden: "Recovery phrase, hidden",
  phraseWritten: "I wrote it down",
  passwordManager: "Save in a password manager",
  clipboardWarning:
    "Other apps on this device can read your clipboard. Copy something else when you’re done.",
  copyPhrase: "Copy phrase",
  legacyPhrase: "This older account uses 16 groups of 4 characters instead of words.",

  quizTitle: "Verify your recovery phrase",
  quizText: "Enter these three words from your written copy to confirm that you can restore this account.",
  quizWrong: "Those words don’t match your recovery phrase. Check the word numbers and try again.",
  verify: "Verify",
  phraseLost: "I can’t find my phrase",
  groupLabel: (position: number) => `Group ${position}`,
  quizDone: "Recovery phrase verified",
  quizDoneText: (date: string) =>
    `Keep it somewhere safe and private. It’s a good idea to verify it again on ${date}.`,

  storageCleared: {
    title: "Don’t close or reload this tab",
    text: "This browser deleted your wallet’s data. This tab may have the only copy of your keys, so save the wallet now.",
    locked:
      "This browser deleted your wallet’s data, and this tab may have the only copy of your keys. Unlock the wallet to save it again.",
    save: "Save wallet again",
    viewPhrase: "View recovery phrase",
    saved: "Wallet saved. If a payment was pending, check Activity before you send it again.",
    saveFirst: "Save the wallet again before you reload.",
    otherWallet:
      "Another wallet, or another copy of this one, is now stored in this browser. Download a backup, then open the wallet in a new tab and import the backup in Settings. That wallet keeps its own password and security settings.",
  },

  errors: {
    WrongPassphrase: "Incorrect password. Try again.",
    WrongPasskey: "This passkey no longer unlocks the wallet. Use your password.",
    PasskeyCanceled: "The passkey request was canceled or couldn’t be verified. Try again.",
    PasskeyUnsupported:
      "This browser or passkey provider can’t unlock the wallet. Use your password instead.",
    NoVault: "There’s no longer a wallet in this browser. Reload the page to create or restore one.",
    VaultExists:
      "Another wallet was created in this browser, so nothing was changed. Open the wallet in a new tab to unlock it.",
    Locked: "The wallet is locked. Unlock it and try again.",
    AccountExists: "This account is already in your wallet.",
    AccountsChanged:
      "An account was added in another tab, so nothing was changed. Save its recovery phrase or download a new backup, then go back and start again.",
    UnknownAccount: "This account has been removed.",
    InvalidPhrase: "This isn’t a valid recovery phrase.",
    UnsupportedAccountIndex:
      "This key file is for an additional account of a recovery phrase. This wallet can restore only the first account. Send the funds from the wallet that made the file instead.",
    InvalidBackup: "This file isn’t a wallet backup, or it’s damaged. Try another copy.",
    Damaged:
      "Some of the wallet’s data in this browser is damaged. Your funds aren’t affected. Restore the wallet from your recovery phrase or a backup.",
    TooNew: "This data was saved by a newer version of the wallet. Reload the page to update.",
    StorageFull: "This device is out of storage space. Free up some space and try again.",
    StorageUnavailable:
      "This browser isn’t letting the wallet store data. Allow site data for this page, or use a window that isn’t private.",
    WorkerUnavailable: "The wallet couldn’t start. Reload the page or update your browser.",
  },
  unexpectedError: "Something went wrong. Try again.",
});
