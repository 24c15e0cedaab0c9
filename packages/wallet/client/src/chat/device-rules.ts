/** Applies what this device has read in any conversation, even if it was deleted since. It can only refuse a payment or warn of one. */
import { isUndated, type MemberFacts } from "@mobilecoin-ts/sdk/internal/values";
import type { Facts, Purpose } from "./rules.ts";

/** Returns why a payment that its conversation allows must not be made. `payee` is what the device knows of that member. */
export function findDeviceObstacle(
  { messages }: Facts,
  { to, toAddress, request }: Purpose,
  { address: latest, withdrawn }: MemberFacts,
): "withdrawn" | "replacedElsewhere" | undefined {
  if (request !== undefined && withdrawn.includes(request.name)) return "withdrawn";
  const shared = messages.findAddress(to);
  // The server's profile overrides every dated message.
  if (latest === undefined || (shared !== undefined && isUndated(shared))) return undefined;

  if (latest.code === toAddress) return undefined;
  const isReplaced =
    request === undefined ||
    messages.listRequests(to, request.name).some(({ addressTime }) => latest.time >= addressTime);
  return isReplaced ? "replacedElsewhere" : undefined;
}

/** Returns whether a payment is for a request that names no wallet, so that each of the user's wallets can pay it once. */
export function isForAnyWallet({ messages }: Facts, { to, request }: Purpose): boolean {
  if (request === undefined) return false;
  return messages.listRequests(to, request.name).some(({ toAddress }) => toAddress === undefined);
}
