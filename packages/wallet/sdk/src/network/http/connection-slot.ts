import { HttpRequests } from "./http-requests.ts";

/**
 * A browser's tabs and workers share six HTTP/1.1 connections to a server. A waiting wallet uses two, so two slots leave
 * two connections for other requests.
 */
const SLOTS = ["mobilecoin-held-requests-0", "mobilecoin-held-requests-1"];

/** Runs `hold` and returns true, unless the browser has no connections to spare for held requests. */
export async function withConnectionSlot(hold: () => Promise<unknown>): Promise<boolean> {
  const run = () => hold().then(() => true);
  const isLimited = globalThis.location !== undefined && new HttpRequests().isInBrowser("http://localhost/");
  if (!isLimited) return run();
  // An insecure page has no locks, so it cannot count the other tabs' requests.
  const locks = globalThis.navigator?.locks;
  for (const slot of SLOTS) {
    if (await locks?.request(slot, { ifAvailable: true }, async (lock) => lock !== null && run()))
      return true;
  }
  return false;
}
