/** The API URL. It is relative to the app's own URL unless the user overrides it. */

import { responses } from "@mobilecoin-ts/explorer-api/schemas";
import { storedPreference, storePreference } from "@mobilecoin-ts/ui/preferences";
import { ApiFailure, httpApi } from "./explorer-api.ts";

const STORAGE_KEY = "explorer-api";
/** How long the search for the API may delay the first render. */
const PROBE_TIMEOUT_MS = 3_000;
/** The `Link` header with which a devnet's status response points to the tour, in the page's parent directory. */
const TOUR_LINK = '<../../../>; rel="up"';

/** The services of the page's own server. */
export interface Served {
  /** The default API URL. */
  readonly address: string;
  /** The URL of the tour, if the server is a devnet that has one. */
  readonly tour?: string | undefined;
}

/**
 * Finds the API of the page's server. `mobilecoin explorer` and a devnet serve `api/v1` in the page's own directory,
 * under whichever path a proxy publishes it. A static host serves it in the parent directory.
 */
export async function findServed(page: string): Promise<Served> {
  const inside = new URL("api/v1", page).href;
  const beside = new URL("../api/v1", page).href;
  if (inside === beside) return { address: inside };
  const key = `${STORAGE_KEY} ${inside}`;
  let found = inside;
  let tour: string | undefined;
  const readLink = ({ headers }: Response) => {
    if (headers.get("link") === TOUR_LINK) tour = new URL("..", page).href;
  };
  try {
    await httpApi(inside, PROBE_TIMEOUT_MS, readLink).get("/status", responses.status);
  } catch (error) {
    if (!(error instanceof ApiFailure)) throw error;
    // An outage says nothing about the host's layout, so use the result of the last visit.
    if (error.retryable) return { address: storedPreference(key) === beside ? beside : inside };
    found = beside;
  }
  storePreference(key, found);
  return { address: found, tour };
}

/**
 * Normalizes an API URL entered by the user. The scheme, the `/api/v1` suffix and a trailing slash are optional.
 *
 * @returns The URL, or undefined if `text` is not a valid HTTP or HTTPS URL.
 */
export function readAddress(text: string): string | undefined {
  const trimmed = text.trim();
  const withScheme = /^[a-z]+:\/\//i.test(trimmed) ? trimmed : `https://${trimmed}`;
  if (trimmed === "" || !URL.canParse(withScheme)) return undefined;
  const { protocol, origin, pathname } = new URL(withScheme);
  if (protocol !== "https:" && protocol !== "http:") return undefined;
  const path = pathname.replace(/\/+$/, "");
  return `${origin}${path.endsWith("/api/v1") ? path : `${path}/api/v1`}`;
}

export function storedApiUrl(): string | undefined {
  return storedPreference(STORAGE_KEY);
}

/** Saves the API URL override, or clears it if `address` is undefined. */
export function storeApiUrl(address: string | undefined): void {
  storePreference(STORAGE_KEY, address);
}
