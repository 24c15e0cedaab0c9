/** Reads the headers and the raw body of the request objects that web frameworks provide. */
import { streamChunks } from "@mobilecoin-ts/runtime";

export type BodyChunks = AsyncIterable<Uint8Array | string> | Iterable<Uint8Array | string>;

/** The members of Node.js's `IncomingMessage` that are needed, and those that body parsers add. */
export interface NodeRequest extends AsyncIterable<Uint8Array | string> {
  /** The headers by lowercase name, including the three that start with `webhook-`. */
  readonly headers: Readonly<Record<string, string | readonly string[] | undefined>>;
  /** Whether other code has already read from the body's stream. */
  readonly readableDidRead: boolean;
  /** The body that a parser has stored. It is used only if it is a string or bytes. */
  readonly body?: unknown;
  /** The original bytes, which some frameworks keep next to a parsed body. */
  readonly rawBody?: unknown;
}

interface OpenedRequest {
  readonly getHeader: (name: string) => string | null | undefined;
  readonly chunks: BodyChunks;
}

/** Returns a request's headers and its unread body. @throws TypeError if the raw body is no longer available. */
export function openRequest(request: Request | NodeRequest): OpenedRequest {
  if (!("bodyUsed" in request))
    return { getHeader: (name) => request.headers[name]?.toString(), chunks: findRawBody(request) };
  if (request.bodyUsed) throw new TypeError("the request's body has been read: call verifyWebhook first");
  return {
    getHeader: (name) => request.headers.get(name),
    chunks: streamChunks(request.body),
  };
}

function findRawBody(request: NodeRequest): BodyChunks {
  for (const body of [request.rawBody, request.body]) {
    if (typeof body === "string") return [body];
    if (ArrayBuffer.isView(body)) return [new Uint8Array(body.buffer, body.byteOffset, body.byteLength)];
  }
  // Express 4 sets `body` to an empty object even if no parser has read the request.
  if (Symbol.asyncIterator in request && !request.readableDidRead) return request;
  throw new TypeError(
    "the request's body has already been read or parsed, but the signature covers the raw body: in Express, add " +
      'this route before express.json(), with express.raw({ type: "application/json", limit: "16mb" }) or without a parser',
  );
}
