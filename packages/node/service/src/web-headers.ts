import type { IncomingHttpHeaders, OutgoingHttpHeaders } from "node:http2";

/** Converts Node.js HTTP/2 headers to web `Headers`, omitting pseudo-headers. */
export function webHeaders(headers: IncomingHttpHeaders): Headers {
  const result = new Headers();
  for (const [name, value] of Object.entries(headers)) {
    if (value === undefined || name.startsWith(":")) continue;
    if (typeof value === "string") result.set(name, value);
    else for (const one of value) result.append(name, one);
  }
  return result;
}

/** Converts web `Headers` to Node.js headers. */
export function nodeHeaders(headers: Headers): OutgoingHttpHeaders {
  const result: OutgoingHttpHeaders = {};
  headers.forEach((value, name) => {
    if (name !== "set-cookie") result[name] = value;
  });
  const cookies = headers.getSetCookie();
  if (cookies.length > 0) result["set-cookie"] = cookies;
  return result;
}
