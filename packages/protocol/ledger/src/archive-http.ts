import { retryAfterOf, streamChunks } from "@mobilecoin-ts/runtime";
import { chooseFetch } from "@mobilecoin-ts/runtime/internal";
import { decodePath, shownAddress } from "./archive-address.ts";
import { archiveFault, connectionFault } from "./archive-fault.ts";
import { LedgerError } from "./error.ts";

/**
 * Opens the file at a URL and returns its bytes as a stream, or undefined if the file does not exist. An implementation
 * must throw if it cannot determine whether the file exists.
 */
export type OpenArchiveFile = (
  url: URL,
  signal: AbortSignal | undefined,
) => Promise<AsyncIterable<Uint8Array> | undefined>;

export interface OpenOverHttpOptions {
  readonly signal?: AbortSignal | undefined;
  /** The `fetch` implementation. Defaults to the platform's. */
  readonly fetch?: typeof fetch;
  /** The idle timeout in milliseconds. It applies both while waiting for the response and while reading its body. */
  readonly idleLimitMs?: number;
}

const IDLE_LIMIT_MS = 10_000;
const NOT_FOUND = [404, 410];
/** The maximum number of bytes that are read from an error response when looking for its error code. */
const MAX_REASON_BYTES = 4_096;

/**
 * Opens a file over HTTP, following redirects. If the URL contains credentials, they are sent with the request.
 *
 * @throws LedgerError (area `archive`) `ReqwestError` if the request fails, with `data.status` set if the server
 * responded. If the signal is aborted, throws its abort reason instead.
 */
export async function openOverHttp(
  url: URL,
  options: OpenOverHttpOptions = {},
): Promise<AsyncIterable<Uint8Array> | undefined> {
  const { signal, idleLimitMs = IDLE_LIMIT_MS } = options;
  const fetchUrl = chooseFetch(options.fetch);
  const stalled = new AbortController();
  const limited = signal === undefined ? stalled.signal : AbortSignal.any([signal, stalled.signal]);
  const watched = async <T>(work: Promise<T>): Promise<T> => {
    const text = `no data received for ${idleLimitMs / 1_000} seconds`;
    const timer = setTimeout(() => stalled.abort(new DOMException(text, "TimeoutError")), idleLimitMs);
    try {
      return await work;
    } catch (cause) {
      signal?.throwIfAborted();
      throw connectionFault(url, stalled.signal.aborted ? stalled.signal.reason : cause);
    } finally {
      clearTimeout(timer);
    }
  };
  const response = await watched(
    fetchUrl(withoutCredentials(url), { signal: limited, headers: passwordOf(url) }),
  );
  if (!response.ok) {
    const code = await watched(readErrorCode(response)).catch(() => undefined);
    signal?.throwIfAborted();
    // An object store reports a missing bucket with the same status as a missing file.
    if (NOT_FOUND.includes(response.status) && code !== "NoSuchBucket") return undefined;
    throw archiveFault(url, {
      status: response.status,
      code,
      region: response.headers.get("x-amz-bucket-region") ?? undefined,
      retryAfterMs: retryAfterOf(response.headers),
    });
  }
  return partsOf(response, watched);
}

async function* partsOf(
  response: Response,
  watched: <T>(work: Promise<T>) => Promise<T>,
): AsyncGenerator<Uint8Array> {
  const reader = response.body?.getReader?.();
  if (reader === undefined) {
    // Either the response has no body, or the runtime is React Native, which does not support streams.
    yield new Uint8Array(await watched(response.arrayBuffer()));
    return;
  }
  try {
    for (;;) {
      const { done, value } = await watched(reader.read());
      if (done) return;
      yield value;
    }
  } finally {
    // Cancel the transfer if the consumer stops early.
    await reader.cancel().catch(() => {});
  }
}

/** Removes the credentials from a URL, because `fetch` rejects them. */
function withoutCredentials(url: URL): URL {
  const bare = new URL(url);
  bare.username = "";
  bare.password = "";
  return bare;
}

function passwordOf({ username, password }: URL): Record<string, string> {
  if (username === "" && password === "") return {};
  const pair = new TextEncoder().encode(`${decodePath(username)}:${decodePath(password)}`);
  return { authorization: `Basic ${btoa(String.fromCharCode(...pair))}` };
}

/** Returns the error code in a response from an object store such as S3. */
async function readErrorCode(response: Response): Promise<string | undefined> {
  let text = "";
  const decoder = new TextDecoder();
  for await (const part of streamChunks(response.body)) {
    text += decoder.decode(part, { stream: true });
    if (text.length >= MAX_REASON_BYTES) break;
  }
  return /<Code>([A-Za-z0-9]{1,64})<\/Code>/.exec(text)?.[1];
}

/** Wraps in-memory bytes as a single-chunk stream. */
export async function* inOnePart(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield bytes;
}

/**
 * Reads a stream into one array.
 *
 * @throws LedgerError (area `archive`) `InvalidBlockReceived` if it exceeds `limit`.
 */
export async function readWhole(
  url: URL,
  parts: AsyncIterable<Uint8Array>,
  limit = Number.POSITIVE_INFINITY,
): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let length = 0;
  for await (const part of parts) {
    length += part.length;
    if (length > limit) {
      const shown = shownAddress(url);
      throw new LedgerError("archive", "InvalidBlockReceived", `${shown} is longer than ${limit} bytes`, {
        data: { url: shown, limit },
      });
    }
    chunks.push(part);
  }
  const [only] = chunks;
  return chunks.length === 1 && only !== undefined ? only : concatenated(chunks, length);
}

function concatenated(parts: readonly Uint8Array[], length: number): Uint8Array {
  const bytes = new Uint8Array(length);
  let offset = 0;
  for (const part of parts) {
    bytes.set(part, offset);
    offset += part.length;
  }
  return bytes;
}
