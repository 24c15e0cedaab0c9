import {
  type ClientHttp2Stream,
  constants,
  type IncomingHttpHeaders,
  type IncomingHttpStatusHeader,
  type OutgoingHttpHeaders,
} from "node:http2";
import {
  create,
  type DescMessage,
  type DescMethodUnary,
  fromBinary,
  type MessageInitShape,
  type MessageShape,
  toBinary,
} from "@bufbuild/protobuf";
import { Code, ConnectError, type UnaryResponse } from "@connectrpc/connect";
import {
  findTrailerError,
  grpcStatusOk,
  parseContentType,
  requestHeader,
  validateResponseWithCompression,
  validateTrailer,
} from "@connectrpc/connect/protocol-grpc";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { findDeclaredMethod, type MessageLimit } from "@mobilecoin-ts/wire/limits";
import { checkFields } from "../check-fields.ts";
import { GrpcFrameReader, grpcFrame } from "../grpc-frame.ts";
import { webHeaders } from "../web-headers.ts";
import type { KeepAliveSessionManager } from "./keep-alive-session-manager.ts";

/** The methods shared by `Headers` and `Map` that are needed to add headers. */
export interface HeaderTarget {
  has(name: string): boolean;
  set(name: string, value: string): unknown;
}

export interface UnaryCallsOptions {
  readonly sessions: KeepAliveSessionManager;
  /** Adds the connection's metadata to the headers of a call. */
  readonly addHeaders: (headers: HeaderTarget) => void;
  /** Receives headers or trailers that set cookies. */
  readonly onCookies: (headers: Headers) => void;
}

/** The response to a call. */
interface Reply {
  readonly headers: IncomingHttpHeaders & IncomingHttpStatusHeader;
  readonly trailers: IncomingHttpHeaders;
  /** The response message, or undefined if there is none. */
  readonly message: Uint8Array | undefined;
}

/** The headers that the library sends with every call. */
const COMMON_HEADERS: readonly (readonly [string, string])[] = [...requestHeader(true, undefined, undefined)];

/**
 * A fast path for unary calls on an open connection, with a single frame in each direction. The library's pipeline is
 * designed for streams in any protocol, and its overhead is several times the cost of a typical call between nodes.
 */
export class UnaryCalls {
  readonly #options: UnaryCallsOptions;

  constructor(options: UnaryCallsOptions) {
    this.#options = options;
  }

  /** Makes a unary call, like `Transport.unary`, whose response must be within `limit`. */
  async call<I extends DescMessage, O extends DescMessage>(
    method: DescMethodUnary<I, O>,
    signal: AbortSignal | undefined,
    timeoutMs: number | undefined,
    header: HeadersInit | undefined,
    message: MessageInitShape<I>,
    limit: MessageLimit,
  ): Promise<UnaryResponse<I, O>> {
    const { sessions, onCookies } = this.#options;
    const frame = grpcFrame(toBinary(method.input, create(method.input, message)));
    const stream = await this.request(`/${method.parent.typeName}/${method.name}`, header, timeoutMs);
    const response = await exchange(
      stream,
      frame,
      new GrpcFrameReader("output", limit.maxBytes, () => sessions.retire()),
      signal,
      timeoutMs,
    );
    for (const part of [response.headers, response.trailers])
      if (part["set-cookie"] !== undefined) onCookies(webHeaders(part));
    return responseOf(method, response, limit);
  }

  /** Starts a call with the connection's headers and returns its stream. */
  request(path: string, header?: HeadersInit, timeoutMs?: number): Promise<ClientHttp2Stream> {
    const { sessions, addHeaders } = this.#options;
    const headers = new Map(COMMON_HEADERS);
    if (header !== undefined) for (const [name, value] of new Headers(header)) headers.set(name, value);
    if (timeoutMs !== undefined) headers.set("grpc-timeout", `${timeoutMs}m`);
    addHeaders(headers);
    const outgoing: OutgoingHttpHeaders = Object.fromEntries(headers);
    return sessions.request("POST", path, outgoing, {});
  }
}

/** Sends a request on a dedicated stream and returns the response. @throws ConnectError */
function exchange(
  stream: ClientHttp2Stream,
  request: Uint8Array,
  reader: GrpcFrameReader,
  signal: AbortSignal | undefined,
  timeoutMs: number | undefined,
): Promise<Reply> {
  return new Promise((resolve, reject) => {
    let headers: Reply["headers"] = {};
    let trailers: Reply["trailers"] = {};
    let isOver = false;
    const end = (): void => {
      isOver = true;
      clearTimeout(timer);
      signal?.removeEventListener("abort", abort);
    };
    const fail = (reason: unknown, code = Code.Internal): void => {
      if (isOver) return;
      end();
      const error = ConnectError.from(reason, code);
      reject(error);
      stream.close(
        error.code === Code.Canceled ? constants.NGHTTP2_CANCEL : constants.NGHTTP2_INTERNAL_ERROR,
      );
    };
    const attempt = (step: () => void): void => {
      try {
        step();
      } catch (error) {
        fail(error);
      }
    };
    const abort = (): void => fail(signal?.reason, Code.Canceled);
    const expire = (): void => fail(new ConnectError("the operation timed out", Code.DeadlineExceeded));
    const timer = timeoutMs === undefined ? undefined : setTimeout(expire, timeoutMs);
    signal?.addEventListener("abort", abort);
    stream.on("response", (received) => {
      headers = received;
      if (!isGrpcResponse(received))
        attempt(() => validateResponseWithCompression([], received[":status"] ?? 0, webHeaders(received)));
    });
    stream.on("trailers", (received) => {
      trailers = received;
    });
    stream.on("data", (chunk: Uint8Array) => {
      if (!isOver) attempt(() => reader.add(chunk));
    });
    stream.on("end", () =>
      attempt(() => {
        if (isOver) return;
        const message = reader.isEmpty ? undefined : reader.end();
        end();
        resolve({ headers, trailers, message });
      }),
    );
    // The session manager reports a lost response as an error.
    stream.on("error", (error) => fail(error));
    stream.on("close", () => fail("the stream closed before its response was read", Code.Unavailable));
    if (signal?.aborted === true) abort();
    else stream.end(request);
  });
}

/** Returns whether the headers indicate an uncompressed gRPC response. */
function isGrpcResponse(headers: Reply["headers"]): boolean {
  return (
    headers[":status"] === 200 &&
    parseContentType(headers["content-type"] ?? null) !== undefined &&
    headers["grpc-encoding"] === undefined
  );
}

/** Decodes a response. @throws ConnectError with the server's status, or if the response is malformed. */
function responseOf<I extends DescMessage, O extends DescMessage>(
  method: DescMethodUnary<I, O>,
  { headers, trailers, message }: Reply,
  limit: MessageLimit,
): UnaryResponse<I, O> {
  const isOk = trailers["grpc-status"] === grpcStatusOk && trailers["grpc-status-details-bin"] === undefined;
  if (!isOk || message === undefined) throw rejectionOf(webHeaders(headers), webHeaders(trailers));
  checkFields(findDeclaredMethod(method).output, message, limit);
  return {
    stream: false,
    service: method.parent,
    method,
    message: decoded(method.output, message),
    get header() {
      return webHeaders(headers);
    },
    get trailer() {
      return webHeaders(trailers);
    },
  };
}

/** Returns the error for a response that has no message or no OK status. */
function rejectionOf(header: Headers, trailer: Headers): ConnectError {
  try {
    validateTrailer(trailer, header);
  } catch (error) {
    return ConnectError.from(error);
  }
  const inHeaders = findTrailerError(header);
  if (inHeaders !== undefined) return inHeaders;
  const code = trailer.has("grpc-status") ? Code.Unimplemented : Code.Unknown;
  return new ConnectError("protocol error: missing output message for unary method", code);
}

function decoded<O extends DescMessage>(schema: O, bytes: Uint8Array): MessageShape<O> {
  try {
    return fromBinary(schema, bytes);
  } catch (error) {
    throw new ConnectError(`parse binary: ${reasonOf(error)}`, Code.Internal);
  }
}
