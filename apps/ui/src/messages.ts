import { defineMessages } from "./i18n.ts";

/** The built-in strings of the components. */
export const messages = defineMessages("ui", {
  back: "Back",
  close: "Close",
  copy: "Copy",
  copied: "Copied",
  notShared: "Couldn’t share. Copy it instead.",
  notCopied: "Couldn’t copy. Select the text and copy it manually.",
  share: "Share",
  qrCode: "QR code",
  pressAgain: "Press again to confirm",
  holdHint: "Press and hold to confirm",
  loading: "Loading",
  verified: "Verified",
  navigation: "Main",
  optional: "optional",
  invalidDate: "This date is incomplete or doesn’t exist",
  step: (number: number, total: number, name: string) => `Step ${number} of ${total}: ${name}`,
  showAll: "Show all",
  showLess: "Show less",
  language: "Language",
  languageFailed: "Couldn’t download that language. Check your connection and try again.",
});

export type UiMessages = typeof messages;
