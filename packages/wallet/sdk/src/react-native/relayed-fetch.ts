/**
 * Relays the WebView's HTTP requests through the app. In the WebView they would fail: the public networks send no CORS
 * headers, a secure page cannot reach an HTTP devnet, and third-party cookies are blocked.
 */

import { isBytes } from "@mobilecoin-ts/runtime/internal";

interface RelayedRequest extends Pick<RequestInit, "method" | "redirect" | "credentials" | "signal"> {
  readonly headers: [string, string][];
  readonly body: Uint8Array<ArrayBuffer> | undefined;
}

interface RelayedResponse extends Pick<Response, "status" | "url"> {
  readonly headers: [string, string][];
  readonly body: Uint8Array<ArrayBuffer>;
}

export type Relay = (url: string, request: RelayedRequest) => Promise<RelayedResponse>;

/** The transport's default limit. */
const MAX_RESPONSE_BYTES = 32 * 1024 * 1024;

/** Sends a request with the app's `fetch`. */
export const relay: Relay = async (url, { body, ...request }) => {
  if (!/^https?:\/\//i.test(url)) throw new TypeError("expected an http or https URL");
  const response = await fetch(url, { ...request, ...(body && { body }) });
  const bytes = new Uint8Array(await response.arrayBuffer());
  if (bytes.length > MAX_RESPONSE_BYTES)
    throw new RangeError(`the response exceeds the limit of ${MAX_RESPONSE_BYTES} bytes`);
  return { status: response.status, url: response.url, headers: entriesOf(response.headers), body: bytes };
};

/** Returns the WebView's `fetch`. It supports only what the SDK needs: a URL string, and a body of bytes. */
export function relayedFetch(send: Relay): typeof fetch {
  const relayed: typeof fetch = async (input, { headers, body, ...init } = {}) => {
    const reply = await send(String(input), {
      ...init,
      headers: entriesOf(new Headers(headers)),
      body: isBytes(body) ? new Uint8Array(body) : undefined,
    });
    const received = new Headers();
    for (const [name, value] of reply.headers) {
      // React Native joins cookies with commas, which also appear in dates.
      const lines = name.toLowerCase() === "set-cookie" ? value.split(/,\s*(?=[^\s;,=]+=)/) : [value];
      for (const line of lines) received.append(name, line);
    }
    const response = new Response(reply.body.length > 0 ? reply.body : null, { status: reply.status });
    // The constructor would remove `Set-Cookie` from the headers.
    return Object.defineProperties(response, { headers: { value: received }, url: { value: reply.url } });
  };
  return Object.assign(relayed, { isRelayed: true });
}

function entriesOf(headers: Headers): [string, string][] {
  const entries: [string, string][] = [];
  headers.forEach((value, name) => {
    entries.push([name, value]);
  });
  return entries;
}
