/**
 * Applies what this device has read in any conversation, even if it was deleted since. It can only refuse a payment or warn of
 * one, so a bubble can offer a review that rejects. This device's clock can cause a rejection, but never makes an older
 * address win.
 */
import { isUndated, MAX_TIME, type MemberFacts } from "@mobilecoin-ts/sdk/internal/values";
import type { MessageIndex } from "./message-index.ts";
import type { Facts, Purpose } from "./rules.ts";
import { name, TopicLists } from "./topics.ts";

const CLOCK_TOLERANCE_MS = 600_000;

/** Returns why a payment that its conversation allows must not be made. `payee` is what the device knows of that member. */
export function findDeviceObstacle(
  { messages }: Facts,
  { to, toAddress, request }: Purpose,
  { address: latest, withdrawn }: MemberFacts,
  conversations: readonly MessageIndex[],
): "withdrawn" | "replacedElsewhere" | undefined {
  if (request !== undefined && withdrawn.includes(request.name)) return "withdrawn";
  const shared = messages.findAddress(to);
  // The server's profile overrides every dated message.
  if (latest === undefined || (shared !== undefined && isUndated(shared))) return undefined;

  if (latest.code === toAddress)
    return mayBeMisdated(messages, to, latest.time, conversations) ? "replacedElsewhere" : undefined;
  const isReplaced =
    request === undefined ||
    messages.listRequests(to, request.name).some(({ addressTime }) => latest.time >= addressTime);
  return isReplaced ? "replacedElsewhere" : undefined;
}

/**
 * Returns whether a member's latest address may outrank another conversation's only because it is dated in the future. If this
 * conversation has the other address too, the member has replaced that one here.
 */
function mayBeMisdated(
  messages: MessageIndex,
  member: string,
  time: number,
  conversations: readonly MessageIndex[],
): boolean {
  const present = Date.now() + CLOCK_TOLERANCE_MS;
  // The successor of an undated profile is not dated by a clock.
  if (time <= present || time > MAX_TIME) return false;
  return conversations.some((conversation) => {
    const other = conversation.findAddress(member);
    return other !== undefined && other.time <= present && !hasAddress(messages, member, other.from.code);
  });
}

function hasAddress(messages: MessageIndex, member: string, code: string): boolean {
  return messages.listAddresses(member).some(({ party }) => party.code === code);
}

/**
 * Returns whether a change of wallets may have let the user pay a request already: from another wallet, or through a request
 * that replaced it while an address message that is no longer loaded had closed it.
 */
export function mayBePaidAlready(
  { user, messages }: Facts,
  { to, request }: Purpose,
  known: { readonly payer: MemberFacts; readonly payee: MemberFacts; readonly named: NamedWallets },
): boolean {
  if (request === undefined) return false;
  const { payer, payee, named } = known;
  const chosenAt = messages.findAddress(user)?.time ?? 0;
  return messages.listRequests(to, request.name).some((copy) => {
    const { toAddress, toAddressTime, addressTime, requestId, time } = copy;
    if (payee.formerAddressTime !== undefined && payee.formerAddressTime > addressTime) return true;
    if (!payer.hasOtherWallet) return false;
    if (toAddress === undefined || chosenAt > (toAddressTime ?? time)) return true;
    return named.list(to, requestId).some((code) => code !== toAddress.code);
  });
}

/** The payer's wallets that the copies of each request with an idempotency key have named, in any conversation of one chat. */
export class NamedWallets {
  readonly #codes = new TopicLists<string | undefined>();

  /** @param code The copy's `toAddress`, if it has one. */
  add(requester: string, requestId: bigint, code: string | undefined): void {
    this.#codes.add(name(requester, requestId), code);
  }

  list(requester: string, requestId: bigint): readonly (string | undefined)[] {
    return this.#codes.list(name(requester, requestId));
  }
}
