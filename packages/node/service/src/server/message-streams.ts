import type { IncomingHttpHeaders, ServerHttp2Stream } from "node:http2";
import { Code, ConnectError } from "@connectrpc/connect";
import { contentTypeProto, setTrailerStatus } from "@connectrpc/connect/protocol-grpc";
import { GrpcFrameReader, grpcFrame } from "../grpc-frame.ts";
import type { Logger } from "../logger.ts";
import { nodeHeaders, webHeaders } from "../web-headers.ts";
import { isPlainCall } from "./plain-call.ts";
import type { RequestMemory } from "./request-memory.ts";
import { endAfterAnswer, limitArrival } from "./request-times.ts";

/**
 * Makes of the header of a stream what takes its messages, which are never empty, and gives a notice for the sender where there is
 * something to tell: 1 to 1024 bytes. What either throws ends the stream: a `ConnectError` with its status.
 */
export type MessageStreamHandler = (header: Headers) => (message: Uint8Array) => Uint8Array | undefined;

export interface MessageStreamsOptions {
  /** By path, as `/package.Service/Method`. */
  readonly messageStreams: ReadonlyMap<string, MessageStreamHandler>;
  readonly logger: Logger;
  readonly memory: RequestMemory;
  readonly readMaxBytes: number;
  readonly requestTimeoutMs: number;
  readonly closing: AbortSignal;
}

/**
 * The receiving end of `MessageStream`s: calls of gRPC with a stream each way, on which messages come one after another and mostly get
 * no answer. An empty one is answered by another, which tells that all before it were taken. A stream has the time of a request,
 * and what it holds of a message counts as a request's memory; interceptors do not see it.
 */
export class MessageStreams {
  readonly #options: MessageStreamsOptions;
  /** What ends each stream that is open. */
  readonly #endings = new Set<(error: ConnectError) => void>();

  constructor(options: MessageStreamsOptions) {
    this.#options = options;
    options.closing.addEventListener("abort", () => {
      for (const end of this.#endings) end(new ConnectError("the server stops", Code.Unavailable));
    });
  }

  /** Takes a stream, unless it is none of messages: false then. */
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
      const answer = message.length === 0 ? message : receive(message);
      if (answer !== undefined && !stream.write(grpcFrame(answer)))
        throw new ConnectError("answers are not read", Code.ResourceExhausted);
    };
    const onData = (chunk: Uint8Array): void => {
      arrived += chunk.length;
      const held = reader.heldBytes;
      try {
        reader.addToMany(chunk, onMessage);
        hold(reader.heldBytes - held);
      } catch (error) {
        // What is no answer that somebody chose stays here.
        if (!(error instanceof ConnectError))
          logger.error({ method: path, err: error }, "a call failed unexpectedly");
        end(error instanceof ConnectError ? error : new ConnectError("internal error", Code.Internal));
      }
    };
    const end = (error?: ConnectError): void => {
      if (!this.#endings.delete(end)) return;
      // What still comes is dropped: a stream that is not read to its end never closes, and a server that stops waits for it.
      stream.off("data", onData).resume();
      stream.once("wantTrailers", () =>
        stream.sendTrailers(nodeHeaders(setTrailerStatus(new Headers(), error))),
      );
      stream.end();
    };
    this.#endings.add(end);
    // A caller that resets its stream makes it fail; there is nobody left to tell.
    stream.on("error", (error) =>
      logger.debug({ reason: error.message }, "request failed on its connection"),
    );
    stream.once("close", () => this.#endings.delete(end));
    if (stream.closed) return true;
    stream.respond({ ":status": 200, "content-type": contentTypeProto }, { waitForTrailers: true });
    endAfterAnswer(stream);
    limitArrival(
      stream,
      requestTimeoutMs,
      () => arrived,
      () => stream.readableEnded,
    );
    stream.on("data", onData);
    stream.once("end", () =>
      end(
        reader.isEmpty
          ? undefined
          : new ConnectError("protocol error: incomplete envelope", Code.InvalidArgument),
      ),
    );
    return true;
  }
}
