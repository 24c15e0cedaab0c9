import { connect } from "node:net";

/** An HTTP/1.1 request that is written byte for byte, so it does not have to be valid. */
export interface HttpRequest {
  readonly port: number;
  /** The HTTP method. Defaults to POST if there is a body, and to GET otherwise. */
  readonly method?: string;
  readonly path: string;
  /**
   * The headers, with lowercase names. They override the defaults for `host`, `connection`, `content-type` and
   * `content-length`.
   */
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | Uint8Array;
  /** Bytes to send after the response has started, such as WebSocket frames. */
  readonly afterResponse?: Uint8Array;
}

export interface HttpOutcome {
  /**
   * The outcome of the request. It is `http:<status>`, `timeout`, or `closed` if the server closed the connection
   * without responding.
   */
  readonly outcome: string;
  /** The start of the response, headers included. */
  readonly text: string;
}

/**
 * How long to keep a connection open after its response has started. A limit is needed because streaming responses
 * never end.
 */
const LINGER_MS = 150;
const MAX_TEXT_LENGTH = 64 * 1024;

/** Encodes a body as one chunk, for `transfer-encoding: chunked`. */
export function chunked(body: Uint8Array): Uint8Array {
  return Buffer.concat([Buffer.from(`${body.length.toString(16)}\r\n`), body, Buffer.from("\r\n0\r\n\r\n")]);
}

/** Sends a request on a new loopback connection and returns the outcome. */
export function exchange(request: HttpRequest, timeoutMs: number): Promise<HttpOutcome> {
  const { port, path, body, method = body === undefined ? "GET" : "POST", afterResponse } = request;
  const framing = request.headers?.["transfer-encoding"] === undefined && body !== undefined;
  const headers = {
    host: `127.0.0.1:${port}`,
    connection: "close",
    ...(body === undefined ? {} : { "content-type": "application/json" }),
    ...(framing ? { "content-length": `${Buffer.byteLength(body)}` } : {}),
    ...request.headers,
  };
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
  return new Promise((resolve) => {
    let text = "";
    let outcome = "closed";
    const socket = connect(port, "127.0.0.1").setEncoding("latin1");
    let timer = setTimeout(() => {
      outcome = "timeout";
      socket.destroy();
    }, timeoutMs);
    socket.once("data", () => {
      clearTimeout(timer);
      timer = setTimeout(() => socket.destroy(), LINGER_MS);
      if (afterResponse !== undefined) socket.write(afterResponse);
    });
    socket.on("data", (chunk: string) => {
      if (text.length < MAX_TEXT_LENGTH) text += chunk;
    });
    socket.on("error", () => socket.destroy());
    socket.once("close", () => {
      clearTimeout(timer);
      const [, status] = /^HTTP\/1\.1 (\d{3})/.exec(text) ?? [];
      resolve({ outcome: status === undefined ? outcome : `http:${status}`, text });
    });
    socket.write(`${method} ${path} HTTP/1.1\r\n${lines.join("")}\r\n`);
    if (body !== undefined) socket.write(body);
  });
}
