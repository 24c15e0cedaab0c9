import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("payments", {
  outbox: "In progress",
  needsAttention: "Needs attention",
  preparing: "This payment is being prepared. Keep the wallet open, and don’t send it again.",
  updatingBalance: "Your balance and activity will update shortly.",
  feeRose:
    "The network fee went up after you confirmed this payment. The network is unlikely to accept it unless the fee goes down again. If it expires, the funds stay in your account.",
  proofRejected:
    "Your Fog provider may have sent incorrect data. Run a recovery scan of all blocks. If this keeps happening, switch providers.",
  openScan: "Open recovery scan",
  payment: "Payment",
  to: (name: string) => `To ${name}`,
  toSeveral: (count: number) => `To ${count} recipients`,
  burn: "Burn",
  purposes: {
    pay: "Payment",
    merge: "Merging funds",
    fundGift: "New gift",
    claimGift: "Gift claim",
    cancelGift: "Gift cancellation",
    swap: "Swap",
    cancelSwap: "Offer cancellation",
    adopted: "Payment",
  },
  titles: {
    waiting: "Waiting for an earlier payment",
    sending: "Sending",
    notSent: "Not sent",
    pending: "Pending",
    delayed: "Taking longer than usual",
    rejected: "Rejected by the network",
    ready: "Ready to send",
    stopped: "May still go through",
    canceling: "Canceling",
    tooLate: "Too late: paid",
    canceled: "Canceled",
    confirmed: "Confirmed",
    failed: "Failed",
    unknown: "Status unknown",
    unsigned: "Waiting for a signature",
  },
  details: {
    waiting:
      "This payment will be sent after your earlier payment is confirmed. Keep the wallet open until then.",
    sending: "Keep this page open for a moment.",
    notSent: "No funds have left your account. This payment won’t be sent unless you choose to send it.",
    pending: "Waiting for the network to confirm. This usually takes a few seconds.",
    delayed:
      "The wallet can’t see the result of this payment yet. It may have gone through already, or may still go through, so don’t send it again. The wallet keeps trying while it’s open.",
    rejected:
      "This payment is unlikely to go through, but that isn’t certain until it expires. You can safely try again here: it will never be paid twice.",
    ready:
      "A copy of this transaction exists outside the wallet, so it could be confirmed even if you don’t send it. You can safely send it here: it will never be paid twice.",
    canceling:
      "The payment may still go through until the network confirms the cancellation, so don’t send it again yet.",
    canceled: "You canceled this payment, and the recipient wasn’t paid. To pay them, start a new payment.",
    tooLate:
      "The payment was confirmed before it could be canceled, so the recipient was paid. You weren’t charged for the cancellation.",
    exported:
      "Sign this payment on your offline device. Once it’s signed, anyone who has the signed file can send it.",
    stoppedByUser:
      "You stopped this payment, and the wallet won’t send it again. It may already have reached the network, so don’t pay again until it shows as canceled.",
    stopped:
      "The wallet won’t send this payment. If an earlier attempt reached the network, it could still be confirmed, and would then appear in your activity.",
    unknown:
      "The wallet can’t tell whether this payment went through. Check your activity before you send it again.",
    unsigned: "No funds have left your account. Sign this payment on your offline device.",
  },
  confirmedIn: (block: string) => `Included in block ${block}.`,
  expiresAt: (block: string, time: string) =>
    `It expires if it isn’t confirmed by block ${block} (about ${time} from now).`,
  failures: {
    expired: "This payment expired before it was confirmed. No funds left your account.",
    inputSpent: "The funds for this payment were used elsewhere first, so it wasn’t sent.",
    interrupted: "This payment stopped before it was sent. No funds left your account.",
    discarded: "You canceled this payment. No funds left your account.",
    outputTaken: "This payment conflicted with another transaction. No funds left your account.",
    keyReused: "This payment conflicted with an earlier one. No funds left your account.",
  },
  switchedTo: (name: string) => `Switched to the account “${name}”`,
  youReceive: "You receive",
  fee: "Network fee",
  note: "Note",
  review: "Review",
  holdToSend: "Hold to send",
  cancel: "Cancel payment",
  cancelTitle: "Cancel this payment?",
  stop: "Stop payment",
  stopDetails:
    "The wallet will stop sending this payment right away. This is free and works offline. If the payment already reached the network, it could still go through.",
  stopNextStep: "You can then finish canceling it for a network fee, or wait for it to expire.",
  finishCancel: "Finish canceling",
  cancellationFee: "Cancellation fee",
  payCancelFee: "Pay fee and cancel",
  staysStopped: "If you close this, the payment stays stopped, and you can finish canceling later.",
  cancelDetails:
    "This payment may already be on its way. If the network confirms the cancellation first, you pay only this fee. Otherwise, the recipient is paid and the cancellation costs nothing.",
  cancellationFailed: "The cancellation hasn’t gone through.",
  cancelFailed: "Couldn’t cancel this payment. Check its status.",
  dismiss: "Dismiss",
  dismissFailed: "Couldn’t save this change. Try again.",
  openSigning: "Open offline signing",
  done: "Done",
  sendAnother: "Send another payment",
  notFound: "This device has no record of this payment. Check your activity before you send it again.",
  goHome: "Go to Home",
});
