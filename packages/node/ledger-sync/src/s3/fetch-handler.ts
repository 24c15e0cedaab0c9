import { Readable } from "node:stream";

/** A request from the S3 client: the subset of `HttpRequest` that is used here. */
interface StoreRequest {
  readonly method: string;
  readonly protocol: string;
  readonly hostname: string;
  readonly port?: number;
  readonly path: string;
  readonly query?: Readonly<Record<string, string | readonly string[] | null>>;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: Uint8Array<ArrayBuffer> | string;
}

/** Returns an S3 client request handler that uses the caller's `fetch`. */
export function fetchHandler(
  fetchUrl: (url: string, init: RequestInit) => Promise<Response>,
): Record<string, unknown> {
  return {
    handle: async (request: StoreRequest, options: { readonly abortSignal?: AbortSignal } = {}) => {
      const { method, headers, body, protocol, hostname, port, path, query = {} } = request;
      const response = await fetchUrl(
        `${protocol}//${hostname}${port === undefined ? "" : `:${port}`}${path}${queryOf(query)}`,
        {
          method,
          headers,
          redirect: "manual",
          ...(body === undefined ? {} : { body }),
          ...(options.abortSignal === undefined ? {} : { signal: options.abortSignal }),
        },
      );
      return {
        response: {
          statusCode: response.status,
          headers: Object.fromEntries(response.headers),
          body: Readable.from(response.body ?? []),
        },
      };
    },
    updateHttpClientConfig: () => {},
    httpHandlerConfigs: () => ({}),
  };
}

/** Encodes a query string the way the request signature expects. */
function queryOf(query: NonNullable<StoreRequest["query"]>): string {
  const pairs = Object.entries(query).flatMap(([name, value]) =>
    [value ?? ""].flat().map((one) => `${encode(name)}=${encode(one)}`),
  );
  return pairs.length === 0 ? "" : `?${pairs.join("&")}`;
}

function encode(text: string): string {
  return encodeURIComponent(text).replace(
    /[!'()*]/g,
    (c) => `%${c.charCodeAt(0).toString(16).toUpperCase()}`,
  );
}
