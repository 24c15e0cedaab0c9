import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("errors", {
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
    NameTaken: "Another account already has this name. Choose a different one.",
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
  partFailed: {
    gifts: "Couldn’t open your gifts",
    requests: "Couldn’t open your payment requests",
    archive: "Couldn’t open your payments from before the resync",
    scans: "Couldn’t check whether you need a recovery scan",
  },
  tryAgain: "Try again",
  notTextFile: "This file can’t be read as text. Choose another file, or save it with UTF-8 encoding.",
  unexpectedError: "Something went wrong. Try again.",
});
