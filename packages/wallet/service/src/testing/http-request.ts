import { request } from "node:http";
import { text } from "node:stream/consumers";

export interface TestRequest {
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** A body to send as JSON in a POST request. */
  readonly json?: unknown;
}

/** Sends one request with exactly the given headers. This helper is needed because `fetch` cannot set `Host`. */
export function httpRequest(
  url: string,
  { json, method = json === undefined ? "GET" : "POST", headers }: TestRequest = {},
): Promise<{ readonly status: number | undefined; readonly text: string }> {
  const options = { method, headers: { "content-type": "application/json", ...headers }, agent: false };
  return new Promise((resolve, reject) => {
    request(url, options, (response) => {
      resolve(text(response).then((body) => ({ status: response.statusCode, text: body })));
    })
      .on("error", reject)
      .end(json === undefined ? undefined : JSON.stringify(json));
  });
}
