import { type ClientHttp2Stream, constants } from "node:http2";
import { Code } from "@connectrpc/connect";
import { grpcStatusOk } from "@connectrpc/connect/protocol-grpc";
import { GrpcFrameReader, grpcFrame } from "../grpc-frame.ts";

/** Longer messages are worth a call of their own, whose deadline fits them. */
const MAX_MESSAGE_BYTES = 64 * 1024;

const MAX_NOTICE_BYTES = 1024;

/** A message of no bytes, as the receipt is. */
const RECEIPT_REQUEST = grpcFrame(new Uint8Array(0));

export interface MessageStreamOptions {
  /** Sent whenever a stream is opened. */
  readonly header?: HeadersInit;
  /** Takes what the server has to tell of a message. */
  readonly onNotice?: (notice: Uint8Array) => void;
  readonly times?: Partial<StreamTimes>;
}

interface StreamTimes {
  /** How long after a message a receipt is asked for. */
  readonly receiptAfterMs: number;
  /** How long a receipt may take, and the status of a stream that is ended. */
  readonly answerMs: number;
  /** How long a stream is used; servers give one the time of a request, a minute. */
  readonly lifeMs: number;
  /** How long none is opened after one has failed, and after a server has said that it knows none. */
  readonly afterFailureMs: number;
  readonly afterUnknownMs: number;
}

const TIMES: StreamTimes = {
  receiptAfterMs: 1_000,
  answerMs: 5_000,
  lifeMs: 30_000,
  afterFailureMs: 5_000,
  afterUnknownMs: 600_000,
};

/**
 * A cheaper way for messages that need no answer: one after another on a stream that stays open, for a fifth of a call each. It
 * is there only while the server is known to take them; whoever uses it has calls for all other times, and for what gets lost.
 */
export class MessageStream {
  readonly #request: () => Promise<ClientHttp2Stream> | undefined;
  readonly #times: StreamTimes;
  readonly #onNotice: (notice: Uint8Array) => void;
  #current: OpenStream | "opening" | undefined;
  #openAgainAt = 0;

  /** @param request begins the call; undefined where there is no connection, which is not made for it */
  constructor(
    request: () => Promise<ClientHttp2Stream> | undefined,
    { times, onNotice }: MessageStreamOptions,
  ) {
    this.#request = request;
    this.#onNotice = onNotice ?? (() => undefined);
    this.#times = { ...TIMES, ...times };
  }

  /**
   * Sends a message, if that can be done at once. If not, a stream is opened for later ones where it may be.
   *
   * @param message not empty
   * @param onLost called, some seconds later at most, where the server may not have taken it
   * @returns whether it was sent
   */
  send(message: Uint8Array, onLost: () => void): boolean {
    if (this.#current === undefined) this.#open();
    if (!(this.#current instanceof OpenStream) || message.length > MAX_MESSAGE_BYTES) return false;
    return this.#current.send(message, onLost);
  }

  #open(): void {
    const requested = performance.now() < this.#openAgainAt ? undefined : this.#request();
    if (requested === undefined) return;
    this.#current = "opening";
    const ended = (status: string | undefined): void => {
      this.#current = undefined;
      if (status === grpcStatusOk) return;
      const { afterFailureMs, afterUnknownMs } = this.#times;
      this.#openAgainAt =
        performance.now() + (status === `${Code.Unimplemented}` ? afterUnknownMs : afterFailureMs);
    };
    requested.then(
      (stream) => {
        this.#current = new OpenStream(stream, this.#times, this.#onNotice, ended);
      },
      () => ended(undefined),
    );
  }
}

/** One call, from its request to its status. */
class OpenStream {
  readonly #stream: ClientHttp2Stream;
  readonly #times: StreamTimes;
  /** The first receipt shows that messages get through as they are sent, which not every proxy lets them. */
  #isProven = false;
  /** Whether it was ended from here, after which a good status stands for a receipt. */
  #isEnding = false;
  /** Of the messages for which there is no receipt, oldest first. */
  #onLost: (() => void)[] = [];
  /** For how many of them the receipt is that was asked for; undefined where none is. */
  #askedFor: number | undefined;
  /** Until a receipt is asked for, or until an answer is too late. */
  #timer: NodeJS.Timeout | undefined;

  /** @param onEnd told the status of gRPC, where one came */
  constructor(
    stream: ClientHttp2Stream,
    times: StreamTimes,
    onNotice: (notice: Uint8Array) => void,
    onEnd: (status: string | undefined) => void,
  ) {
    this.#stream = stream;
    this.#times = times;
    let status: string | undefined;
    const readStatus = (headers: { readonly [name: string]: unknown }): void => {
      if (headers["grpc-status"] !== undefined) status = String(headers["grpc-status"]);
    };
    const life = setTimeout(() => this.#end(), times.lifeMs).unref();
    const answers = new GrpcFrameReader("output", MAX_NOTICE_BYTES);
    stream.on("response", readStatus).on("trailers", readStatus);
    stream.on("data", (chunk: Uint8Array) => {
      try {
        answers.addToMany(chunk, (answer) => (answer.length === 0 ? this.#onReceipt() : onNotice(answer)));
      } catch {
        this.#cancel();
      }
    });
    // The server has said all; whatever went wrong shows in the status that is missing.
    stream.on("end", () => stream.close()).on("error", () => undefined);
    stream.once("close", () => {
      clearTimeout(life);
      clearTimeout(this.#timer);
      // A server that is content before it was sent all has not taken all.
      if (status === grpcStatusOk && !this.#isEnding) status = undefined;
      onEnd(status);
      if (status !== grpcStatusOk) for (const onLost of this.#onLost) onLost();
    });
    this.#ask();
  }

  send(message: Uint8Array, onLost: () => void): boolean {
    if (!this.#isProven || !this.#isWritable || this.#stream.writableNeedDrain) return false;
    this.#stream.write(grpcFrame(message));
    this.#onLost.push(onLost);
    if (this.#timer === undefined) this.#askSoon();
    return true;
  }

  get #isWritable(): boolean {
    return !this.#isEnding && !this.#stream.closed && !this.#stream.destroyed;
  }

  #askSoon(): void {
    this.#wait(this.#times.receiptAfterMs, () => this.#ask());
  }

  #ask(): void {
    if (!this.#isWritable) return;
    this.#askedFor = this.#onLost.length;
    this.#stream.write(RECEIPT_REQUEST);
    this.#wait(this.#times.answerMs, () => this.#cancel());
  }

  #onReceipt(): void {
    if (this.#askedFor === undefined) throw new Error("a receipt that was not asked for");
    this.#isProven = true;
    this.#onLost = this.#onLost.slice(this.#askedFor);
    this.#askedFor = undefined;
    if (this.#isEnding) return;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (this.#onLost.length > 0) this.#askSoon();
  }

  #end(): void {
    if (!this.#isWritable) return;
    this.#isEnding = true;
    this.#stream.end();
    this.#wait(this.#times.answerMs, () => this.#cancel());
  }

  #cancel(): void {
    this.#stream.close(constants.NGHTTP2_CANCEL);
    // Closing waits for what is written to be sent, which on a dead connection it never is.
    this.#stream.destroy();
  }

  #wait(milliseconds: number, then: () => void): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(then, milliseconds).unref();
  }
}
