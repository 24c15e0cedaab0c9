import { AsyncLocalStorage } from "node:async_hooks";
import type { IncomingHttpHeaders } from "node:http";
import { promisify } from "node:util";
import { gunzip, inflate } from "node:zlib";
import { Code, ConnectError } from "@connectrpc/connect";
import type { Compression } from "@connectrpc/connect/protocol";

/** Messages that are decompressed at once; each may grow to the longest message that is taken. */
const MAX_AT_ONCE = 4;

/** Receives each decompressed message of the current request. */
const observer = new AsyncLocalStorage<(message: Uint8Array) => void>();

type Decompress = (bytes: Uint8Array, options: { readonly maxOutputLength: number }) => Promise<Uint8Array>;

/**
 * How requests may be compressed besides not at all: gRPC's "deflate" is the zlib format (RFC 1950). Answers are mostly
 * ciphertext and never are.
 */
export const requestCompressions: readonly Compression[] = [
  compression("deflate", promisify(inflate)),
  compression("gzip", promisify(gunzip)),
];

/** What gRPC answers tell of it in `grpc-accept-encoding`. */
export const ACCEPTED_ENCODINGS: string = ["identity", ...requestCompressions.map(({ name }) => name)].join();

/** Puts it into the headers of an answer, and leaves out how answers might be compressed, which they are not. */
export function tellEncodings(headers: Headers): void {
  headers.set("grpc-accept-encoding", ACCEPTED_ENCODINGS);
  headers.delete("grpc-encoding");
}

/** Where gRPC, Connect's streams and its other calls say how a request is compressed. */
const ENCODING_HEADERS = ["grpc-encoding", "connect-content-encoding", "content-encoding"] as const;

export function isCompressed({ headers }: { readonly headers: IncomingHttpHeaders }): boolean {
  return ENCODING_HEADERS.some((name) => headers[name] !== undefined);
}

/** Handles a request, passing each of its decompressed messages to `onMessage`, which may reject it by throwing. */
export function observingDecompression<T>(onMessage: (message: Uint8Array) => void, answer: () => T): T {
  return observer.run(onMessage, answer);
}

let running = 0;
const waiting: (() => void)[] = [];

/** A small message may become a long one, and thousands may come together: they take turns. */
async function inTurn<T>(work: () => Promise<T>): Promise<T> {
  if (running === MAX_AT_ONCE) await new Promise<void>((resolve) => waiting.push(resolve));
  else running++;
  try {
    return await work();
  } finally {
    const next = waiting.shift();
    if (next === undefined) running--;
    else next();
  }
}

function compression(name: string, decompress: Decompress): Compression {
  return {
    name,
    compress: () => Promise.reject(new ConnectError("answers are not compressed", Code.Internal)),
    async decompress(bytes, maxOutputLength) {
      // Some compress nothing to nothing.
      if (bytes.length === 0) return new Uint8Array(0);
      const message = await inTurn(() => decompress(bytes, { maxOutputLength })).catch((cause: unknown) => {
        throw refusal(name, maxOutputLength, cause);
      });
      observer.getStore()?.(message);
      return new Uint8Array(message.buffer as ArrayBuffer, message.byteOffset, message.length);
    },
  };
}

function refusal(name: string, limit: number, cause: unknown): ConnectError {
  return cause instanceof Error && "code" in cause && cause.code === "ERR_BUFFER_TOO_LARGE"
    ? new ConnectError(`the message has more than ${limit} bytes when decompressed`, Code.ResourceExhausted)
    : new ConnectError(`the message is not ${name}, as the request says`, Code.Internal);
}
