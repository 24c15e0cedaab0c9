import { reasonOf, streamChunks, systemClock, withTimeLimit } from "@mobilecoin-ts/runtime";
import { ContentPolicyError, defaultFetch } from "@mobilecoin-ts/runtime/internal";
import { checkOptions } from "../check-options.ts";
import { SdkError } from "../error.ts";
import { rejectExtraArguments } from "../known-fields.ts";
import { LOCAL_NETWORK } from "./local-network-url.ts";
import type { Network } from "./network.ts";
import { MAX_FILE_LENGTH, parseNetwork } from "./network-file.ts";

/**
 * The request timeout. A timeout is needed because an unrelated process may be listening on the port and never respond.
 */
const TIMEOUT_MS = 5_000;

/** Matches an absolute HTTP URL, or a path that a browser resolves against the page's URL. */
const HTTP_URL = /^(?:https?:\/|\.{0,2})\//i;

const URL_HINT = "pass the URL that `mobilecoin devnet` prints";

export interface LocalNetworkOptions {
  /**
   * The devnet's origin, such as `http://localhost:3100`, or the full URL of its `network.json`. Defaults to
   * `http://127.0.0.1:3100/network.json`.
   */
  readonly url?: string;
  /** Aborts the request, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal;
}

/**
 * Fetches the description of a running devnet.
 *
 * The description includes the enclave identities and the attestation root, so the server at `url` is fully trusted.
 * Use it only for a devnet or for a gateway that you operate.
 *
 * @param options The devnet's URL and a signal.
 * @returns The network to pass to `openWallet`.
 * @throws `NodeUnavailable` if the server is unreachable or returns an HTTP error.
 * @throws `InvalidNetwork` if `url` is not an HTTP URL, or the response is not a network description.
 * @throws The signal's reason if `signal` aborts.
 * @example
 * ```ts
 * import { localNetwork, openWallet } from "@mobilecoin-ts/client";
 *
 * declare const mnemonic: string; // The recovery phrase.
 *
 * // Start the devnet first: mobilecoin devnet (or npm run devnet in a clone)
 * const network = await localNetwork({ url: "http://localhost:3100" });
 * await using wallet = await openWallet({ network, account: mnemonic });
 * ```
 */
export function localNetwork(options?: LocalNetworkOptions): Promise<Network>;
export async function localNetwork(options: LocalNetworkOptions = {}, ...extra: unknown[]): Promise<Network> {
  rejectExtraArguments("localNetwork(options)", extra, "put all options in one object");
  const { url = LOCAL_NETWORK, signal } = checkOptions("localNetwork", options, {
    url: "string",
    signal: "signal",
  });
  let reply = await get(url, signal);
  const path = url.replace(/\/*(?:[?#].*)?$/, "");
  if (!reply.isJson && !path.endsWith(".json")) reply = await get(`${path}/network.json`, signal);
  // A gateway prints the URL of its web wallet, which is one level below the description.
  if (reply.status === 404 && /[^/]\/wallet$/.test(path))
    reply = await get(path.replace(/wallet$/, "network.json"), signal);
  if (reply.isJson) return parseNetwork(reply.text, { name: reply.url, baseUrl: reply.finalUrl });
  if (!reply.ok) throw unavailable(reply.url, new Error(`HTTP status ${reply.status}`));
  throw new SdkError(
    "InvalidNetwork",
    `${reply.url} did not return a network description (a JSON object): another server may be using the port; ${URL_HINT}`,
  );
}

interface Reply extends Pick<Response, "url" | "ok" | "status"> {
  /** The absolute URL of the response, after any redirects. */
  readonly finalUrl: string;
  readonly text: string;
  /** Whether the request succeeded and the body starts like a JSON object. */
  readonly isJson: boolean;
}

async function get(url: string, signal: AbortSignal | undefined): Promise<Reply> {
  try {
    return await withTimeLimit(systemClock, TIMEOUT_MS, signal, "the request timed out", async (limited) => {
      const response = await defaultFetch(url, { signal: limited });
      const { ok, status } = response;
      const text = await readText(response);
      return { url, finalUrl: response.url || url, ok, status, text, isJson: ok && /^\s*\{/.test(text) };
    });
  } catch (cause) {
    signal?.throwIfAborted();
    if (HTTP_URL.test(url)) throw unavailable(url, cause);
    throw new SdkError(
      "InvalidNetwork",
      `invalid devnet URL: expected an http or https URL such as http://127.0.0.1:3100, got "${url}"; ${URL_HINT}`,
      { cause },
    );
  }
}

async function readText(response: Response): Promise<string> {
  // React Native has no streams.
  if (response.body === undefined) return await response.text();
  const decoder = new TextDecoder();
  let text = "";
  for await (const chunk of streamChunks(response.body)) {
    text += decoder.decode(chunk, { stream: true });
    // Stop reading at the length limit, because `parseNetwork` rejects longer input.
    if (text.length > MAX_FILE_LENGTH) break;
  }
  return text;
}

function unavailable(url: string, cause: unknown): SdkError {
  const advice = cause instanceof ContentPolicyError ? "" : "; start one with: mobilecoin devnet";
  const message = `cannot reach a devnet at ${url} (${reasonOf(cause)})${advice}`;
  const data = { code: "unavailable", taken: "no" };
  return new SdkError("NodeUnavailable", message, { cause, data, retryable: true });
}
