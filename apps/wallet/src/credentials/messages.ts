import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("credentials", {
  continue: "Continue",
  done: "Done",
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

  downloadBackup: "Download backup",
  backupDownloaded: "Backup downloaded",
  restoreText: "Enter your recovery phrase one word at a time, or paste it whole or in parts.",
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
  partialPhraseAdvice:
    "Most recovery phrases have 24 words. If your copy has more words, enter the rest. Otherwise, check each word and their order.",
  corrections: "Choose a correction only if it matches your written copy:",
  useWord: (position: number, word: string) => `Change word ${position} to “${word}”`,
  swapWords: (position: number) => `Swap words ${position} and ${position + 1}`,
  chooseFile: "Choose a backup or phrase file",
  dropFile: "You can also drop a file here.",
  fileTooLarge: "This file is too large to be a backup or recovery phrase.",
  otherWallets: {
    signalTitle: "Coming from Signal?",
    signalPhrase:
      "In Signal, open Settings, then Payments, and choose Recovery phrase from the menu. Enter those 24 words. Your Signal PIN and backup key won’t work here.",
    signalBalance:
      "Signal uses MobileCoin’s Fog service. If this wallet does too, both apps show the same balance, and you don’t need a recovery scan.",
    signalLimits:
      "Names and notes from Signal won’t appear. Signal for Android shows a different address for the same account. You can use either address.",
    desktopTitle: "Coming from the desktop wallet?",
    desktopPhrase:
      "Enter your account’s 24-word phrase. For an older account, paste its 64-character entropy instead. Never enter the phrase of a hardware wallet.",
    desktopScan:
      "Unless you turned on MobileCoin’s Fog service for that account, you’ll get a new address here, and your balance won’t appear until you run a recovery scan. Later payments to your old address need another scan.",
    desktopLimits:
      "Contacts and unclaimed gift codes won’t appear. Cancel those gift codes in the desktop wallet first.",
  },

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

  quizText: "Enter these three words from your written copy to confirm that you can restore this account.",
  quizMissing: "Enter this part of your recovery phrase.",
  quizWrong: "Those words don’t match your recovery phrase. Check the word numbers and try again.",
  verify: "Verify",
  phraseLost: "I can’t find my phrase",
  groupLabel: (position: number) => `Group ${position}`,
  quizDone: "Recovery phrase verified",
  quizDoneText: (date: string) =>
    `Keep it somewhere safe and private. It’s a good idea to verify it again on ${date}.`,
});
