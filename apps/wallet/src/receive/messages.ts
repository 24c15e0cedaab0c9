import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("receive", {
  title: "Receive",
  yourAddress: "Your address",
  accountAddress: (account: string) => `Your address · ${account}`,
  addressExplanation:
    "You can reuse this address as often as you like. It doesn’t reveal your balance or activity.",
  copyAddress: "Copy address",
  requestAmount: "Request an amount",
  openRequests: "Open requests",
  paidRequests: "Paid requests",

  amountHint: "Leave this empty to let the sender choose the amount.",
  note: "Note",
  noteHint: "Anyone with the request link can see this note.",
  noteTooLong: "Shorten the note so that the QR code is easy to scan.",
  create: "Create request",
  createFailed: "Couldn’t create the request",
  createFailedAdvice: "Your browser may be out of storage. Free up some space and try again.",

  request: "Payment request",
  anyAmount: "Any amount",
  states: { open: "Awaiting payment", partial: "Partially paid", paid: "Paid" },
  openExplanation:
    "This page updates when a payment for this request arrives. Some wallets don’t link their payments to a request, so also check Activity.",
  partialExplanation: (received: string, remaining: string) =>
    `${received} received. ${remaining} is still due.`,
  receivedTotal: (amount: string) => `${amount} received`,
  payments: "Payments",
  wrongToken: "Payment in a different token",
  wrongTokenExplanation: (symbol: string) =>
    `This request is for ${symbol}. Payments in other tokens are in your balance, but don’t count toward it.`,
  copyLink: "Copy link",
  requestCode: "Request code",
  delete: "Delete request",
  deleteExplanation: "This only removes the request from your list. Anyone with the link can still pay it.",
  deleted: "Request deleted",
  saveFailed: "Couldn’t save your changes. Try again.",
  undo: "Undo",
  notFound: "This request isn’t saved in this account on this device.",
  offline: "Can’t reach the network",
  offlineAdvice: "This QR code still works. New payments will appear when the wallet reconnects.",
  lagging: "New payments may take longer to appear",
});
