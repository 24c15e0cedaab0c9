import type { IncomingMessage, ServerResponse } from "node:http";
import type {
  Http2ServerRequest,
  Http2ServerResponse,
  IncomingHttpHeaders,
  OutgoingHttpHeaders,
  ServerHttp2Stream,
} from "node:http2";
import type { Readable } from "node:stream";
import { create, type DescMethodUnary, type MessageInitShape, toBinary } from "@bufbuild/protobuf";
import {
  Code,
  ConnectError,
  type ConnectRouter,
  type ContextValues,
  createContextValues,
  type HandlerContext,
  type Interceptor,
} from "@connectrpc/connect";
import {
  contentTypeProto,
  grpcStatusOk,
  parseTimeout,
  setTrailerStatus,
} from "@connectrpc/connect/protocol-grpc";
import { releaseBytes } from "@mobilecoin-ts/crypto";
import { GrpcFrameReader, grpcFrame } from "../grpc-frame.ts";
import type { Logger } from "../logger.ts";
import { nodeHeaders } from "../web-headers.ts";
import { readMessage } from "./api-requests.ts";
import { connectionKey } from "./call-limit.ts";
import { closingKey } from "./closing-key.ts";
import { isPlainGatewayCall, sendGatewayResult } from "./http-gateway.ts";
import { checkRequestFields } from "./message-limits.ts";
import { isPlainCall } from "./plain-call.ts";
import { rawHeadersKey } from "./raw-headers.ts";
import { ACCEPTED_ENCODINGS } from "./request-encodings.ts";
import type { RequestMemory } from "./request-memory.ts";
import { closeAfterResponse, dropOversizedTimeout, enforceRequestTimeout } from "./request-timeouts.ts";
import { UnaryCall } from "./unary-call.ts";
import { NO_ROOM_MESSAGE, tryReserveBody } from "./unsent-responses.ts";

export interface UnaryCallsOptions {
  readonly logger: Logger;
  readonly interceptors: readonly Interceptor[];
  readonly memory: RequestMemory;
  readonly readMaxBytes: number;
  readonly maxHeaderBytes: number;
  readonly requestTimeoutMs: number;
  readonly closing: AbortSignal;
}

type Next = Parameters<Interceptor>[0];
type Implementation = (message: unknown, context: HandlerContext) => unknown;

interface Method {
  readonly method: DescMethodUnary;
  readonly implementation: Implementation;
}

const HEADERS: OutgoingHttpHeaders = {
  ":status": 200,
  "content-type": contentTypeProto,
  "grpc-accept-encoding": ACCEPTED_ENCODINGS,
};
const TRAILERS: OutgoingHttpHeaders = { "grpc-status": grpcStatusOk };

/**
 * A fast path for the most common calls: uncompressed binary unary gRPC over HTTP/2, and the phones' binary gateway calls.
 * The library's pipeline is designed
 * for streams in any protocol, and its overhead is several times the cost of a typical call between nodes. The library
 * handles all other calls. Both paths have the same interceptors, limits, headers and errors.
 */
export class UnaryCalls {
  readonly #options: UnaryCallsOptions;
  readonly #methods = new Map<string, Method>();

  constructor(options: UnaryCallsOptions) {
    this.#options = options;
  }

  /** Wraps a router so that its unary methods are also registered for the fast path. */
  wrap(router: ConnectRouter): ConnectRouter {
    const wrapped: ConnectRouter = {
      handlers: router.handlers,
      service: (service, implementation, options) => {
        router.service(service, implementation, options);
        for (const method of service.methods) {
          const handler = (implementation as Readonly<Record<string, unknown>>)[method.localName];
          if (method.methodKind === "unary" && typeof handler === "function" && options === undefined)
            this.#add(method as DescMethodUnary, handler.bind(implementation));
        }
        return wrapped;
      },
      rpc: (method, implementation, options) => {
        router.rpc(method, implementation, options);
        if (method.methodKind === "unary" && options === undefined)
          this.#add(method as DescMethodUnary, implementation as Implementation);
        return wrapped;
      },
    };
    return wrapped;
  }

  #add(method: DescMethodUnary, implementation: Implementation): void {
    this.#methods.set(`/${method.parent.typeName}/${method.name}`, { method, implementation });
  }

  /** Handles the request on a stream and returns true. Returns false if the library must handle it. */
  answer(stream: ServerHttp2Stream, headers: IncomingHttpHeaders, rawHeaders: readonly string[]): boolean {
    const called = this.#methods.get(headers[":path"] as string);
    if (called === undefined || !isPlainCall(headers)) return false;
    if (rawHeaders.reduce((total, text) => total + text.length, 0) > this.#options.maxHeaderBytes)
      return false;
    dropOversizedTimeout({ headers });
    const timeout = parseTimeout((headers["grpc-timeout"] as string | undefined) ?? null, Infinity);
    if (timeout.error !== undefined) return false;
    const { closing, logger, memory, readMaxBytes } = this.#options;
    const values = createContextValues()
      .set(rawHeadersKey, rawHeaders)
      .set(connectionKey, stream.session)
      .set(closingKey, closing);
    const { method, implementation } = called;
    const { timeoutMs } = timeout;
    const call = new UnaryCall({ method, stream, headers, values, timeoutMs });
    // The stream fails if the client resets it, and there is no client left to notify.
    stream.on("error", (error) =>
      logger.debug({ reason: error.message }, "request failed with a connection error"),
    );
    closeAfterResponse(stream);
    const hold = stream.session && memory.share(stream, stream.session);
    this.#receive(stream, new GrpcFrameReader("input", readMaxBytes), hold)
      .then((bytes) => this.#run(call, implementation, bytes))
      .then(
        (message) => send(stream, call, message),
        (error: unknown) => sendFailure(stream, call, error),
      )
      .catch((error: unknown) => {
        logger.warn({ method: method.name, err: error }, "failed to send a response");
        stream.destroy();
      })
      .finally(() => call.end());
    return true;
  }

  /** Handles a gateway call to the method at `path` and returns true. Returns false if the library must handle it. */
  answerGateway(
    path: string,
    request: IncomingMessage | Http2ServerRequest,
    response: ServerResponse | Http2ServerResponse,
    values: ContextValues,
    hold: (bytes: number) => void,
  ): boolean {
    const called = this.#methods.get(path);
    if (called === undefined || !isPlainGatewayCall(request, this.#options.readMaxBytes)) return false;
    const { method, implementation } = called;
    const headers = { ...request.headers, ":path": path };
    const call = new UnaryCall({ method, stream: response, headers, values, timeoutMs: undefined });
    const chunks: Uint8Array[] = [];
    this.#receive(
      request,
      { add: (chunk) => chunks.push(chunk), end: () => new Uint8Array(Buffer.concat(chunks)) },
      hold,
    )
      .then((bytes) => this.#run(call, implementation, bytes))
      .catch(toPublicError)
      .then((result) => sendGatewayResult(response, result, call.writtenHeader))
      .catch((error: unknown) => {
        this.#options.logger.warn({ method: method.name, err: error }, "failed to send a response");
        response.destroy();
      })
      .finally(() => call.end());
    return true;
  }

  /** Resolves to the request message once it has fully arrived. */
  #receive(
    stream: Readable,
    reader: Pick<GrpcFrameReader, "add" | "end">,
    hold: ((bytes: number) => void) | undefined,
  ): Promise<Uint8Array> {
    const { requestTimeoutMs } = this.#options;
    let arrived = 0;
    enforceRequestTimeout(
      stream,
      requestTimeoutMs,
      () => arrived,
      () => stream.readableEnded,
    );
    return new Promise((resolve, reject) => {
      const onData = (chunk: Uint8Array): void => {
        arrived += chunk.length;
        hold?.(chunk.length);
        try {
          reader.add(chunk);
        } catch (error) {
          stream.off("data", onData).pause();
          reject(error);
        }
      };
      stream.on("data", onData);
      stream.once("end", () => {
        try {
          resolve(reader.end());
        } catch (error) {
          reject(error);
        }
      });
      stream.once("close", () => {
        if (!stream.readableEnded) reject(new ConnectError("the client disconnected", Code.Canceled));
      });
    });
  }

  /** Calls the handler through the interceptors and returns the encoded response. */
  async #run(call: UnaryCall, implementation: Implementation, bytes: Uint8Array): Promise<Uint8Array> {
    const { method } = call;
    checkRequestFields(method, bytes);
    const request = call.requestOf(readMessage(method.input, bytes));
    const handle: Next = async (passed) => {
      if (passed.stream) throw new Error("expected a unary request, got a stream");
      // An interceptor may have replaced the request.
      const context = passed === request ? call : call.contextFor(passed);
      const response = await implementation(passed.message, context);
      return call.responseOf(create(method.output, response as MessageInitShape<typeof method.output>));
    };
    const run = this.#options.interceptors.reduceRight<Next>(
      (next, interceptor) => interceptor(next),
      handle,
    );
    const response = await run(request);
    if (response.stream) throw new Error("expected a unary response, got a stream");
    call.adoptResponse(response);
    return toBinary(method.output, response.message);
  }
}

/** Sends a response, and frees `message`. */
function send(stream: ServerHttp2Stream, call: UnaryCall, message: Uint8Array): void {
  if (stream.destroyed) return;
  const frame = grpcFrame(message);
  releaseBytes(message);
  const body = tryReserveBody(stream, frame);
  if (body === undefined) {
    sendFailure(stream, call, new ConnectError(NO_ROOM_MESSAGE, Code.ResourceExhausted));
    return;
  }
  respond(stream, call, TRAILERS);
  void body.end().then((isWritten) => {
    // After a failure or a cancellation, the socket can still be reading part of the frame.
    if (isWritten) releaseBytes(frame);
  });
}

function sendFailure(stream: ServerHttp2Stream, call: UnaryCall, reason: unknown): void {
  if (stream.destroyed) return;
  setTrailerStatus(call.responseTrailer, toPublicError(reason));
  respond(stream, call);
  stream.end();
}

/** Sends a call's headers, and arranges for its trailers and `status` to follow the body. */
function respond(stream: ServerHttp2Stream, call: UnaryCall, status?: OutgoingHttpHeaders): void {
  const { writtenHeader, writtenTrailer } = call;
  const headers = writtenHeader === undefined ? HEADERS : { ...nodeHeaders(writtenHeader), ...HEADERS };
  const trailers = writtenTrailer === undefined ? {} : nodeHeaders(writtenTrailer);
  stream.respond(headers, { waitForTrailers: true });
  stream.once("wantTrailers", () => stream.sendTrailers({ ...trailers, ...status }));
}

/** Hides the details of an unexpected error from the client. */
function toPublicError(reason: unknown): ConnectError {
  return reason instanceof ConnectError ? reason : new ConnectError("internal error", Code.Internal);
}
