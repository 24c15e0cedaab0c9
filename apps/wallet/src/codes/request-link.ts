/**
 * A payment link stays in the URL until the user confirms it, so that it survives locking and reloading. Each step
 * replaces the link's history entry, so only one entry holds it. A tab that opened the same link several times has
 * several such entries, and a page can edit only the current one. Session storage lists them, and each is cleared when shown.
 */
import type { Route } from "@mobilecoin-ts/ui/route";
import { addReturnUrl } from "./return-url.ts";

const STEPS = ["/pay", "/pay/amount", "/pay/check"];

/** The prefix of the keys that map a visit to its link's checksum. */
const OPEN_PREFIX = "mobilecoin-wallet open-link ";

/** The prefix of the keys that map a visit to the id of the payment that the user confirmed during it, or for its link. */
const CONFIRMED_PREFIX = "mobilecoin-wallet confirmed-link ";

/** Returns the code that a step of the Send flow has in its URL, if any. */
export function readLinkedRequest({ path, query }: Route): string | undefined {
  return (STEPS.includes(path) && query.get("code")) || undefined;
}

/** Returns the route of a step of the Send flow, with a link's code and return URL. */
export function formatStep(path: string, code: string | undefined, returnUrl: URL | undefined): string {
  return addReturnUrl(code === undefined ? path : `${path}?code=${encodeURIComponent(code)}`, returnUrl);
}

/** Records that a visit holds a link. Returns the payment's id if the link has been confirmed since. */
export function trackLink(route: Route, visitId: string): string | undefined {
  const code = readLinkedRequest(route);
  if (code === undefined) return undefined;
  return withSessionStorage((storage) => {
    const paymentId = storage.getItem(CONFIRMED_PREFIX + visitId);
    if (paymentId === null) storage.setItem(OPEN_PREFIX + visitId, readChecksum(code));
    return paymentId ?? undefined;
  });
}

/** Marks every history entry of this tab that holds `code` as confirmed. */
export function retireLink(code: string, paymentId: string): void {
  withSessionStorage((storage) => {
    for (const key of Object.keys(storage)) {
      if (!key.startsWith(OPEN_PREFIX) || storage.getItem(key) !== readChecksum(code)) continue;
      storage.removeItem(key);
      storage.setItem(key.replace(OPEN_PREFIX, CONFIRMED_PREFIX), paymentId);
    }
  });
}

/** Records the payment that the user confirmed during a visit, so that a reload can show its status. */
export function recordConfirmed(visitId: string, paymentId: string): void {
  withSessionStorage((storage) => storage.setItem(CONFIRMED_PREFIX + visitId, paymentId));
}

/** Returns the id of the payment that the user confirmed during a visit, if any. */
export function readConfirmed(visitId: string): string | undefined {
  return withSessionStorage((storage) => storage.getItem(CONFIRMED_PREFIX + visitId)) ?? undefined;
}

/** Returns the start of a code, with or without a `mob:` prefix. It depends on the checksum, and reveals no recipient. */
function readChecksum(code: string): string {
  return /\w{90}/.exec(code.replace(/\s/g, ""))?.[0].slice(0, 8) ?? "";
}

function withSessionStorage<T>(access: (storage: Storage) => T): T | undefined {
  try {
    return access(sessionStorage);
  } catch {
    // A browser can block this storage. An entry from an earlier visit then opens a review that warns of the payment.
    return undefined;
  }
}
