import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("start", {
  accountName: "My account",
  back: "Back",
  continue: "Continue",
  tryAgain: "Try again",

  welcomeTitle: "Welcome to MobileCoin",
  welcomeText: "Send and receive private payments. There’s no sign-up, and your keys stay in this browser.",
  createWallet: "Create wallet",
  haveWallet: "I already have a wallet",

  offer: "Swap offer",
  offerLocked: "Unlock your wallet to review this offer. Nothing is swapped until you confirm.",
  offerNoWallet:
    "This link holds an offer to swap tokens. To review it, restore your wallet or create one. A new wallet starts empty, so you’d need to add funds before you accept.",
  request: "Payment request",
  requestLocked: "Unlock your wallet to review it. Nothing is sent until you confirm.",
  requestNoWallet:
    "This browser has no wallet yet. Restore yours, or pay from another wallet app. A new wallet starts empty, so you’d need to add funds first.",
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
  restoreWallet: "Restore wallet",

  restoreTitle: "Restore your wallet",
  newPasswordTitle: "Create a password",
  newPasswordText: "Your password encrypts your recovery phrase in this browser.",

  backupTitle: "Restore from backup",
  backupText: (name: string) => `Enter the password you used when you saved “${name}”.`,

  noAccountTitle: "Add an account",
  noAccountText: "This wallet doesn’t have an account yet.",
  createAccount: "Create account",
  restoreAccount: "Restore from recovery phrase",

  failedTitle: "Couldn’t open the wallet",

  quizTitle: "Verify your recovery phrase",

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
});
