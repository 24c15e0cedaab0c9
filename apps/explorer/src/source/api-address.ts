/** The API URL. It is relative to the app's own URL unless the user overrides it. */

const STORAGE_KEY = "explorer-api";

/** Returns the default API URL, which is `../api/v1` relative to `page`. */
export function servedAddress(page: string): string {
  return new URL("../api/v1", page).href;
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
  try {
    return localStorage.getItem(STORAGE_KEY) ?? undefined;
  } catch {
    // If storage is unavailable, the default API is used.
    return undefined;
  }
}

/** Saves the API URL override, or clears it if `address` is undefined. */
export function storeApiUrl(address: string | undefined): void {
  try {
    if (address === undefined) localStorage.removeItem(STORAGE_KEY);
    else localStorage.setItem(STORAGE_KEY, address);
  } catch {
    // If storage is unavailable, the setting lasts only until the page is closed.
  }
}
