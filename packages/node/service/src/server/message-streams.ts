import type { IncomingHttpHeaders, ServerHttp2Stream } from "node:http2";
import { Code, ConnectError } from "@connectrpc/connect";
import { contentTypeProto, setTrailerStatus } from "@connectrpc/connect/protocol-grpc";
import { GrpcFrameReader, grpcFrame } from "../grpc-frame.ts";
import type { Logger } from "../logger.ts";
import { nodeHeaders, webHeaders } from "../web-headers.ts";
import { isPlainCall } from "./plain-call.ts";
import type { RequestMemory } from "./request-memory.ts";
import { closeAfterResponse, enforceRequestTimeout } from "./request-timeouts.ts";

/**
 * Receives the headers of a stream and returns a handler for its messages, which are never empty. The handler may
 * return a notice of 1 to 1024 bytes for the sender. If either function throws, the stream ends, with the error's
 * status if it is a `ConnectError`.
 */
export type MessageStreamHandler = (header: Headers) => (message: Uint8Array) => Uint8Array | undefined;

export interface MessageStreamsOptions {
  /** The handlers, keyed by path (`/package.Service/Method`). */
  readonly messageStreams: ReadonlyMap<string, MessageStreamHandler>;
  readonly logger: Logger;
  readonly memory: RequestMemory;
  readonly readMaxBytes: number;
  readonly requestTimeoutMs: number;
  readonly closing: AbortSignal;
}

/**
 * The server side of `MessageStream`: bidirectional gRPC streams whose messages usually get no response. An empty
 * message is answered with an empty message, which acknowledges all earlier ones. The request timeout applies to each
 * stream, and partial messages count toward the request memory limit. Interceptors do not run.
 */
export class MessageStreams {
  readonly #options: MessageStreamsOptions;
  /** The functions that end the open streams. */
  readonly #endings = new Set<(error: ConnectError) => void>();

  constructor(options: MessageStreamsOptions) {
    this.#options = options;
    options.closing.addEventListener("abort", () => {
      for (const end of this.#endings) end(new ConnectError("the server is shutting down", Code.Unavailable));
    });
  }

  /** Handles a stream and returns true. Returns false if it is not a message stream. */
  answer(stream: ServerHttp2Stream, headers: IncomingHttpHeaders): boolean {
    const { messageStreams, logger, memory, readMaxBytes, requestTimeoutMs, closing } = this.#options;
    const path = String(headers[":path"]);
    const handler = messageStreams.get(path);
    if (handler === undefined || !isPlainCall(headers) || closing.aborted || stream.session === undefined)
      return false;
    const hold = memory.share(stream, stream.session);
    const reader = new GrpcFrameReader("input", readMaxBytes);
    let receive: ReturnType<MessageStreamHandler> | undefined;
    let arrived = 0;
    const onMessage = (message: Uint8Array): void => {
      receive ??= handler(webHeaders(headers));
      const response = message.length === 0 ? message : receive(message);
      if (response !== undefined && !stream.write(grpcFrame(response)))
        throw new ConnectError("the client is not reading responses", Code.ResourceExhausted);
    };
    const onData = (chunk: Uint8Array): void => {
      arrived += chunk.length;
      const held = reader.heldBytes;
      try {
        reader.addToMany(chunk, onMessage);
        hold(reader.heldBytes - held);
      } catch (error) {
        // Unexpected errors are logged, and their details are not sent to the client.
        if (!(error instanceof ConnectError))
          logger.error({ method: path, err: error }, "a call failed unexpectedly");
        end(error instanceof ConnectError ? error : new ConnectError("internal error", Code.Internal));
      }
    };
    const end = (error?: ConnectError): void => {
      if (!this.#endings.delete(end)) return;
      // Discard further data. A stream that is not fully read never closes, and would delay server shutdown.
      stream.off("data", onData).resume();
      stream.once("wantTrailers", () =>
        stream.sendTrailers(nodeHeaders(setTrailerStatus(new Headers(), error))),
      );
      stream.end();
    };
    this.#endings.add(end);
    // The stream fails if the client resets it, and there is no client left to notify.
    stream.on("error", (error) =>
      logger.debug({ reason: error.message }, "request failed with a connection error"),
    );
    stream.once("close", () => this.#endings.delete(end));
    if (stream.closed) return true;
    stream.respond({ ":status": 200, "content-type": contentTypeProto }, { waitForTrailers: true });
    closeAfterResponse(stream);
    enforceRequestTimeout(
      stream,
      requestTimeoutMs,
      () => arrived,
      () => stream.readableEnded,
    );
    stream.on("data", onData);
    stream.once("end", () =>
      end(
        reader.isEmpty ? undefined : new ConnectError("protocol error: incomplete envelope", Code.Internal),
      ),
    );
    return true;
  }
}
