import type { Network } from "@mobilecoin-ts/sdk";
import { STORAGE_KEYS } from "../browser/local-storage.ts";

/** The network that the page's own server describes in `network.json`, as a devnet or a gateway does. */
interface ServedNetwork {
  /** The file's text, or an empty string if the server has no such file. */
  readonly text: string;
  /** The described network, or undefined if the server has no such file. */
  readonly network: Network | undefined;
}

const NO_FILE: ServedNetwork = { text: "", network: undefined };

/** The request timeouts in milliseconds. The wait is shorter if a cached result can be used instead. */
const TIMEOUT_MS = { cached: 3_000, uncached: 15_000 };

/**
 * Requests `network.json`. Returns undefined if the result is inconclusive: a failed or slow request, an error status
 * other than "not found", or a body that is not a network description, such as a captive portal's page.
 */
export async function fetchServedNetwork(): Promise<ServedNetwork | undefined> {
  const isCached = localStorage.getItem(STORAGE_KEYS.servedNetwork) !== null;
  try {
    const response = await fetch(fileUrl(), {
      cache: "no-cache",
      signal: AbortSignal.timeout(isCached ? TIMEOUT_MS.cached : TIMEOUT_MS.uncached),
    });
    if (response.ok) return await parse(await response.text());
    // After a redirect, the status describes some other URL.
    return [404, 410].includes(response.status) && !response.redirected ? NO_FILE : undefined;
  } catch {
    return undefined;
  }
}

/** Returns the result that this device last used, or undefined if there is none or it is unreadable. */
export async function cachedServedNetwork(): Promise<ServedNetwork | undefined> {
  const text = localStorage.getItem(STORAGE_KEYS.servedNetwork);
  if (text === null) return undefined;
  return text === NO_FILE.text ? NO_FILE : parse(text).catch(() => undefined);
}

/** Stores the result that this device uses from now on. */
export function cacheServedNetwork({ text }: ServedNetwork): void {
  localStorage.setItem(STORAGE_KEYS.servedNetwork, text);
}

/** Returns the network that the page's own server describes or last described, if any. Stores nothing. */
export async function servedNetwork(): Promise<Network | undefined> {
  return (await fetchServedNetwork())?.network ?? (await cachedServedNetwork())?.network;
}

function fileUrl(): URL {
  return new URL("../network.json", document.baseURI);
}

async function parse(text: string): Promise<ServedNetwork> {
  const { parseNetwork } = await import("./network-files.ts");
  // Yield so that the page can respond to input.
  await new Promise((resolve) => setTimeout(resolve));
  return { text, network: parseNetwork(text, { baseUrl: fileUrl().href }) };
}
