/** Lets the web wallet and the command line use a devnet whose Fog service requires credentials. Apps use their own backend. */
import { defaultFetch } from "@mobilecoin-ts/runtime/internal";
import type { Credentials } from "./http/credentials.ts";

const NONE: Credentials = { username: "", password: "" };
const TIMEOUT_MS = 5_000;

/** Returns the Fog credentials that the devnet at `url` issues, or empty ones if it issues none. Never throws. */
export async function fetchDevnetCredentials(url: string): Promise<Credentials> {
  try {
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    const response = await defaultFetch(new URL("/fog-credentials", url).href, { signal });
    const body: unknown = await response.json();
    if (typeof body !== "object" || body === null || !("username" in body && "password" in body)) return NONE;
    const { username, password } = body;
    return typeof username === "string" && typeof password === "string" ? { username, password } : NONE;
  } catch {
    // The server is stopped or is not a devnet. If Fog needs credentials, its rejection reports the problem.
    return NONE;
  }
}

/** Returns a `credentials` callback that contacts the devnet at `url` only after Fog has rejected a request. */
export function createDevnetCredentials(url: string): (service: string) => Promise<Credentials> {
  const tried = new Set<string>();
  return async (service) => {
    const wasRejected = tried.has(service);
    tried.add(service);
    return wasRejected && service !== "consensus" ? fetchDevnetCredentials(url) : NONE;
  };
}
