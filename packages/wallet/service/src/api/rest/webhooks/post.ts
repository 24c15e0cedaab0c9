import { request as requestHttp } from "node:http";
import { request as requestHttps } from "node:https";
import { isIP } from "node:net";
import { retryAfterOf } from "@mobilecoin-ts/runtime";
import { VERSION } from "@mobilecoin-ts/runtime/version";
import { getActiveProxy } from "@mobilecoin-ts/service/client";
import type { CustomHeaders } from "./custom-headers.ts";
import { isPrivateAddress, privateAddress, publicLookup } from "./public-lookup.ts";
import type { Webhook } from "./webhook.ts";

/** A delivery fails if the receiver takes longer than this to respond. */
const TIMEOUT_MS = 15_000;

/** The redirect statuses that preserve the method and body of a POST. */
const REDIRECT_STATUSES: ReadonlySet<number> = new Set([307, 308]);

interface Reply {
  readonly status: number;
  readonly location: string | undefined;
  readonly retryAfter: string | undefined;
}

/** A response with a status that neither accepts nor redirects a message. */
export class RejectedMessage extends Error {
  /** The delay that the receiver requested with `Retry-After`, or 0. */
  readonly retryAfterMs: number;

  constructor({ status, retryAfter = "" }: Reply) {
    super(`the receiver responded with status ${status}`);
    this.retryAfterMs = retryAfterOf(new Headers({ "retry-after": retryAfter })) ?? 0;
  }
}

/**
 * Posts a message to a webhook, honoring the webhook's settings for redirects and private networks.
 *
 * @param credentials Further headers, which are sent until a redirect leaves the origin of the webhook's URL.
 * @throws Error if the message was not accepted. The error states the reason, but never includes the response body.
 */
export async function postTo(
  { url, allowPrivate, redirects }: Pick<Webhook, "url" | "allowPrivate" | "redirects">,
  headers: Readonly<Record<string, string>>,
  body: string,
  signal: AbortSignal,
  credentials: CustomHeaders = new Map(),
): Promise<void> {
  let target = new URL(url);
  let sent = { ...Object.fromEntries(credentials), ...headers };
  for (let left = redirects; ; left--) {
    const reply = await post(target, allowPrivate, sent, body, signal);
    const { status, location } = reply;
    if (status >= 200 && status < 300) return;
    if (!REDIRECT_STATUSES.has(status) || location === undefined) throw new RejectedMessage(reply);
    if (left === 0)
      throw new Error(`the receiver redirected (status ${status}) more often than the webhook allows`);
    const next = requireWebUrl(new URL(location, target));
    // Another origin must not get the credentials, nor choose a path that gets them by redirecting back.
    if (next.origin !== target.origin) sent = headers;
    target = next;
  }
}

/**
 * Validates a URL and returns it unchanged.
 *
 * @throws TypeError if it is not an HTTP or HTTPS URL, or if it contains credentials.
 */
export function requireWebUrl(url: URL): URL {
  if (url.protocol !== "https:" && url.protocol !== "http:")
    throw new TypeError("the webhook URL must use http or https");
  if (url.username !== "" || url.password !== "")
    throw new TypeError("the webhook URL must not contain a user name or password");
  return url;
}

/**
 * Returns whether a URL's host is a private IP address or `localhost`. Other names are checked when they are resolved.
 */
export function isPrivateUrl({ hostname }: URL): boolean {
  const address = hostname.replace(/^\[|\]$/g, "");
  return isIP(address) === 0 ? /(^|\.)localhost\.?$/.test(address) : isPrivateAddress(address);
}

/**
 * Returns whether only a proxy would learn where a URL leads. Otherwise, the service either checks the address, or TLS
 * ensures that the name cannot lead to an unrelated private server.
 */
export function isUncheckedUrl({ protocol }: URL): boolean {
  return getActiveProxy() !== undefined && protocol !== "https:";
}

function post(
  url: URL,
  allowPrivate: boolean,
  headers: Readonly<Record<string, string>>,
  body: string,
  signal: AbortSignal,
): Promise<Reply> {
  // IP addresses bypass the DNS lookup, so check them here.
  if (!allowPrivate && isPrivateUrl(url)) throw privateAddress(url.hostname);
  if (!allowPrivate && isUncheckedUrl(url))
    throw new Error("a webhook behind a proxy must use https, unless it allows private addresses");
  return new Promise((resolve, reject) => {
    const send = url.protocol === "https:" ? requestHttps : requestHttp;
    const request = send(url, {
      method: "POST",
      headers: {
        ...headers,
        // Common firewalls reject a request without this header.
        "user-agent": `mobilecoin-ts/${VERSION}`,
        "content-type": "application/json",
        "content-length": Buffer.byteLength(body),
      },
      signal: AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MS)]),
      ...(allowPrivate ? {} : { lookup: publicLookup }),
      // Do not reuse connections: a pooled one may have been opened for a webhook that allows private addresses.
      agent: getActiveProxy()?.agent ?? false,
    });
    request.on("error", reject);
    request.on("response", (response) => {
      const {
        statusCode: status = 0,
        headers: { location, "retry-after": retryAfter },
      } = response;
      // The response body is not needed.
      response.destroy();
      resolve({ status, location, retryAfter });
    });
    request.end(body);
  });
}
