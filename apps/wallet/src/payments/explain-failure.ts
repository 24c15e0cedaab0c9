import { messages as transferMessages } from "../errors/transfers/messages.ts";
import type { PagePayment } from "../session/index.ts";
import { messages } from "./messages.ts";

/** Returns why a payment can never be confirmed, or undefined if the journal has not ruled it out. */
export function explainFailure({
  purpose,
  status,
}: Pick<PagePayment, "purpose" | "status">): string | undefined {
  if (status.state !== "void") return undefined;
  // The only input of a claim or a cancellation is the gift.
  const isGiftGone = status.reason === "inputSpent" && (purpose === "claimGift" || purpose === "cancelGift");
  return isGiftGone ? transferMessages.failures.giftClaimed : messages.failures[status.reason];
}
