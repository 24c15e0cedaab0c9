import { AsyncLocalStorage } from "node:async_hooks";
import { promisify } from "node:util";
import { gunzip, inflate } from "node:zlib";
import { Code, ConnectError } from "@connectrpc/connect";
import type { Compression } from "@connectrpc/connect/protocol";

/** The maximum number of concurrent decompressions. Each can produce a message of the maximum size. */
const MAX_CONCURRENT = 4;

/** Receives each decompressed message of the current request. */
const observer = new AsyncLocalStorage<(message: Uint8Array) => void>();

type Decompress = (bytes: Uint8Array, options: { readonly maxOutputLength: number }) => Promise<Uint8Array>;

/**
 * The supported request compression formats. In gRPC, "deflate" means the zlib format (RFC 1950). Responses are mostly
 * ciphertext, so they are never compressed.
 */
export const requestCompressions: readonly Compression[] = [
  compression("deflate", promisify(inflate)),
  compression("gzip", promisify(gunzip)),
];

/** The value of the `grpc-accept-encoding` response header. */
export const ACCEPTED_ENCODINGS: string = ["identity", ...requestCompressions.map(({ name }) => name)].join();

/** Sets `grpc-accept-encoding` on a response and removes `grpc-encoding`, because responses are never compressed. */
export function setEncodingHeaders(headers: Headers): void {
  headers.set("grpc-accept-encoding", ACCEPTED_ENCODINGS);
  headers.delete("grpc-encoding");
}

/** The headers that specify request compression in gRPC, Connect streams and Connect unary calls. */
const ENCODING_HEADERS = ["grpc-encoding", "connect-content-encoding", "content-encoding"] as const;

/** Returns whether a request specifies a compression, given a function that tests for a header. */
export function isCompressed(hasHeader: (name: string) => boolean): boolean {
  return ENCODING_HEADERS.some(hasHeader);
}

/** Handles a request, passing each of its decompressed messages to `onMessage`, which may reject it by throwing. */
export function observingDecompression<T>(onMessage: (message: Uint8Array) => void, response: () => T): T {
  return observer.run(onMessage, response);
}

let running = 0;
const waiting: (() => void)[] = [];

/**
 * Runs `work` under the concurrency limit, because a small message can expand greatly and thousands can arrive at once.
 */
async function inTurn<T>(work: () => Promise<T>): Promise<T> {
  if (running === MAX_CONCURRENT) await new Promise<void>((resolve) => waiting.push(resolve));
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
    compress: () => Promise.reject(new ConnectError("responses are never compressed", Code.Internal)),
    async decompress(bytes, maxOutputLength) {
      // Some clients compress an empty message to zero bytes.
      if (bytes.length === 0) return new Uint8Array(0);
      const message = await inTurn(() => decompress(bytes, { maxOutputLength })).catch((cause: unknown) => {
        throw decompressionError(name, maxOutputLength, cause);
      });
      observer.getStore()?.(message);
      return new Uint8Array(message.buffer as ArrayBuffer, message.byteOffset, message.length);
    },
  };
}

function decompressionError(name: string, limit: number, cause: unknown): ConnectError {
  return cause instanceof Error && "code" in cause && cause.code === "ERR_BUFFER_TOO_LARGE"
    ? new ConnectError(`the decompressed message is larger than ${limit} bytes`, Code.ResourceExhausted)
    : new ConnectError(
        `the request specifies ${name} compression, but the message is not valid ${name} data`,
        Code.Internal,
      );
}
