import type { EventEmitter } from "node:events";
import type { IncomingHttpHeaders } from "node:http2";
import type { DescMethodUnary, DescService, Message } from "@bufbuild/protobuf";
import {
  Code,
  ConnectError,
  type ContextValues,
  type HandlerContext,
  type UnaryRequest,
  type UnaryResponse,
} from "@connectrpc/connect";
import { contentTypeProto, grpcStatusOk } from "@connectrpc/connect/protocol-grpc";
import { webHeaders } from "../web-headers.ts";

export interface UnaryCallOptions {
  readonly method: DescMethodUnary;
  /** Emits "close" when the client disconnects or the server cancels the call. */
  readonly stream: EventEmitter;
  readonly headers: IncomingHttpHeaders;
  readonly values: ContextValues;
  /** The call timeout, or undefined if the client set no deadline. */
  readonly timeoutMs: number | undefined;
}

/** The abort reasons that all calls share, because capturing a stack trace costs as much as a short call. */
const DISCONNECTED = new ConnectError("the client disconnected", Code.Canceled);
const COMPLETED = new DOMException("the call has completed", "AbortError");

/**
 * The handler context of a fast-path call. Headers and signals are created lazily, because most handlers never use them
 * and creating them costs more than the call itself.
 */
export class UnaryCall implements HandlerContext {
  readonly method: DescMethodUnary;
  readonly values: ContextValues;
  readonly requestMethod = "POST";
  readonly protocolName = "grpc";
  readonly #options: UnaryCallOptions;
  readonly #deadline: number | undefined;
  #requestHeader: Headers | undefined;
  #responseHeader: Headers | undefined;
  #responseTrailer: Headers | undefined;
  #response: UnaryResponse | undefined;
  #controller: AbortController | undefined;
  #timer: NodeJS.Timeout | undefined;
  #endReason: Error | undefined;

  constructor(options: UnaryCallOptions) {
    this.#options = options;
    this.method = options.method;
    this.values = options.values;
    if (options.timeoutMs !== undefined) this.#deadline = performance.now() + options.timeoutMs;
    options.stream.on("close", () => this.end(DISCONNECTED));
  }

  get service(): DescService {
    return this.method.parent;
  }

  get url(): string {
    const {
      host,
      ":scheme": scheme = "http",
      ":authority": authority = host,
      ":path": path,
    } = this.#options.headers;
    return `${scheme}://${authority}${path}`;
  }

  /** Returns the time remaining until the deadline, in milliseconds. */
  readonly timeoutMs = (): number | undefined =>
    this.#deadline === undefined ? undefined : this.#deadline - performance.now();

  get requestHeader(): Headers {
    this.#requestHeader ??= webHeaders(this.#options.headers);
    return this.#requestHeader;
  }

  get responseHeader(): Headers {
    this.#responseHeader ??= new Headers({ "content-type": contentTypeProto });
    return this.#responseHeader;
  }

  get responseTrailer(): Headers {
    this.#responseTrailer ??= new Headers({ "grpc-status": grpcStatusOk });
    return this.#responseTrailer;
  }

  /** Returns the request object for interceptors. All of its properties survive a spread copy. */
  requestOf(message: Message): UnaryRequest {
    const call = this;
    return {
      stream: false,
      service: this.service,
      method: this.method,
      requestMethod: this.requestMethod,
      contextValues: this.values,
      message,
      get url() {
        return call.url;
      },
      get header() {
        return call.requestHeader;
      },
      get signal() {
        return call.signal;
      },
    };
  }

  /** Returns the handler context for a request that an interceptor has replaced. */
  contextFor({ header, signal, contextValues }: UnaryRequest): HandlerContext {
    const { service, method, requestMethod, protocolName, url, timeoutMs } = this;
    const { responseHeader, responseTrailer } = this;
    return {
      service,
      method,
      requestMethod,
      protocolName,
      url,
      timeoutMs,
      responseHeader,
      responseTrailer,
      requestHeader: header,
      signal,
      values: contextValues,
    };
  }

  /** Wraps the handler's result as a response object for interceptors. */
  responseOf(message: Message): UnaryResponse {
    const call = this;
    this.#response = {
      stream: false,
      service: this.service,
      method: this.method,
      message,
      get header() {
        return call.responseHeader;
      },
      get trailer() {
        return call.responseTrailer;
      },
    };
    return this.#response;
  }

  /** Adopts the headers and trailers of the response that the interceptors returned. */
  adoptResponse(response: UnaryResponse): void {
    if (response === this.#response) return;
    this.#responseHeader = response.header;
    this.#responseTrailer = response.trailer;
  }

  /** The response headers, or undefined if they were never accessed. */
  get writtenHeader(): Headers | undefined {
    return this.#responseHeader;
  }

  get writtenTrailer(): Headers | undefined {
    return this.#responseTrailer;
  }

  /** Aborted when the client disconnects, the deadline passes, the server shuts down or the call completes. */
  get signal(): AbortSignal {
    if (this.#controller !== undefined) return this.#controller.signal;
    this.#controller = new AbortController();
    const expire = (): void => this.end(new ConnectError("the operation timed out", Code.DeadlineExceeded));
    const leftMs = this.timeoutMs();
    if (this.#endReason !== undefined) this.end();
    else if (leftMs !== undefined && leftMs <= 0) expire();
    else if (leftMs !== undefined) this.#timer = setTimeout(expire, leftMs);
    return this.#controller.signal;
  }

  /** Clears the call's timer and aborts its signal. */
  end(reason: Error = COMPLETED): void {
    this.#endReason ??= reason;
    clearTimeout(this.#timer);
    this.#controller?.abort(this.#endReason);
  }
}
