import { CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import type { MemoKind } from "./memo.ts";

/**
 * The mechanism that authenticates a memo (02 sections 2.7.3 and 2.7.4):
 * - `none`: the sender can write anything.
 * - `senderMac`: the memo has a MAC, which `validateSenderMemo` checks.
 * - `changeSubaddress`: the memo is trusted if it was received on the change subaddress, which only the owner knows.
 */
export type MemoAuthentication = "none" | "senderMac" | "changeSubaddress";

const AUTHENTICATION: { readonly [Kind in MemoKind]: MemoAuthentication } = {
  unused: "none",
  burnRedemption: "none",
  giftCodeSender: "changeSubaddress",
  defragmentation: "changeSubaddress",
  authenticatedSender: "senderMac",
  authenticatedSenderWithPaymentRequestId: "senderMac",
  authenticatedSenderWithPaymentIntentId: "senderMac",
  destination: "changeSubaddress",
  giftCodeFunding: "changeSubaddress",
  giftCodeCancellation: "changeSubaddress",
  destinationWithPaymentRequestId: "changeSubaddress",
  destinationWithPaymentIntentId: "changeSubaddress",
};

/** Returns the mechanism that authenticates the given kind of memo. */
export function memoAuthentication(kind: MemoKind): MemoAuthentication {
  return AUTHENTICATION[kind];
}

/**
 * Returns whether a memo can be trusted because it was received on the account's change subaddress. Returns false for
 * memo kinds that are unauthenticated or that use a MAC.
 */
export function isTrustedByLocation(
  kind: MemoKind,
  subaddressIndex: bigint,
  changeSubaddress: bigint = CHANGE_SUBADDRESS,
): boolean {
  return AUTHENTICATION[kind] === "changeSubaddress" && subaddressIndex === changeSubaddress;
}
