import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("sync", {
  tryAgain: "Try again",
  chainChanged: "The network’s history has changed",
  chainChangedAdvice:
    "The network may have been reset, so your balance is out of date. If you didn’t expect this, contact its operator first. Resyncing keeps your keys, contacts and payment records, and resends nothing. A pending payment may still be confirmed, so check Activity before you pay again.",
  resync: "Resync",
  wrongClock: "This device’s clock may be wrong",
  wrongClockAdvice:
    "The wallet can’t verify the servers at the time this device shows. Your funds aren’t affected. Check the date, time and time zone. If they’re correct, try again later.",
  scanProgress: (blocks: string, total: string) => `Scanned ${blocks} of ${total} blocks`,
  pauseScan: "Pause",
  resumeScan: "Resume",
  scanExplanation:
    "This account finds its payments by scanning the ledger. Progress is saved, even if you close the wallet.",
  saveFailed: "Couldn’t save changes in this browser",
  scanStart: {
    label: "When did this account first receive funds?",
    hint: "Earlier payments won’t appear. If any are missing, choose an earlier month in the account’s settings.",
    all: "Not sure (scan everything)",
    allHint: "Choose a month to make the scan faster.",
    unused: "Never (new account)",
    estimating: "Estimating download size…",
    estimate: (size: string) => `Download: about ${size}`,
    covered: "This month is already included. Choose an earlier one.",
    failed: "Couldn’t estimate the download. Try again later.",
    retry: "Try again",
    earlier: "Scan earlier months",
    earlierDetail: "Find payments from before the scan’s start date",
    earlierText: (block: string) =>
      `This account shows payments from block ${block} on. Choosing an earlier month restarts the scan, and you’ll need your signing device to verify the balance again.`,
    change: "Change start month",
  },
});
