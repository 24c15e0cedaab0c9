import { type ClientHttp2Session, connect, constants } from "node:http2";

/** A raw HTTP/2 request. No part of it has to be well-formed. */
export interface RawRequest {
  readonly path: string;
  readonly headers: Readonly<Record<string, string | readonly string[]>>;
  /** The body, including the gRPC frame header if there is one. */
  readonly body: Uint8Array;
  /** If set, the stream is canceled after this many milliseconds instead of ending normally. */
  readonly resetAfterMs?: number;
}

export interface RawAnswer {
  /** The outcome of the request: `grpc:<code>`, `http:<status>`, or a description of the connection failure. */
  readonly outcome: string;
  readonly body: Uint8Array;
}

const RESPONSE_TIMEOUT_MS = 60_000;
/** The number of requests after which a connection is replaced, as it would be in a real flood. */
const REQUESTS_PER_CONNECTION = 20_000;

/** Sends concurrent requests over one HTTP/2 connection, and reconnects whenever the server closes it. */
export class Pipeline {
  readonly #port: number;
  #session: ClientHttp2Session | undefined;
  #served = 0;

  constructor(port: number) {
    this.#port = port;
  }

  send(request: RawRequest): Promise<RawAnswer> {
    return new Promise((resolve) => {
      let settled = false;
      const finish = (outcome: string, body: Uint8Array = new Uint8Array(0)): void => {
        if (settled) return;
        settled = true;
        clearTimeout(timer);
        resolve({ outcome, body });
      };
      const timer = setTimeout(() => finish("timeout"), RESPONSE_TIMEOUT_MS);
      let stream: ReturnType<ClientHttp2Session["request"]>;
      try {
        stream = this.#connection().request({
          ":method": "POST",
          ":path": request.path,
          ...request.headers,
        });
      } catch (error) {
        return finish(`not sendable:${codeOf(error)}`);
      }
      let status = 0;
      let grpcStatus: string | undefined;
      const parts: Uint8Array[] = [];
      const noteStatus = (headers: Readonly<Record<string, unknown>>): void => {
        const value = headers["grpc-status"];
        if (typeof value === "string") grpcStatus = value;
      };
      stream.on("response", (headers) => {
        status = headers[":status"] ?? 0;
        noteStatus(headers);
      });
      stream.on("trailers", noteStatus);
      stream.on("data", (chunk: Uint8Array) => parts.push(chunk));
      stream.on("error", () => {});
      const conclude = (): void => {
        if (grpcStatus !== undefined) finish(`grpc:${grpcStatus}`, joined(parts));
        else if (status !== 0 && stream.rstCode !== constants.NGHTTP2_NO_ERROR)
          finish(`reset:${stream.rstCode}`);
        else if (status !== 0) finish(`http:${status}`, joined(parts));
        else finish(`reset:${stream.rstCode}`);
      };
      stream.on("close", conclude);
      // The response can finish before the request does, and Node.js keeps such a stream open.
      stream.on("end", () => {
        if (status !== 0) setImmediate(conclude);
      });
      if (request.resetAfterMs === undefined) stream.end(request.body);
      else {
        stream.write(request.body);
        setTimeout(() => stream.close(constants.NGHTTP2_CANCEL), request.resetAfterMs);
      }
    });
  }

  #connection(): ClientHttp2Session {
    const current = this.#session;
    if (
      current !== undefined &&
      !current.closed &&
      !current.destroyed &&
      this.#served < REQUESTS_PER_CONNECTION
    ) {
      this.#served++;
      return current;
    }
    current?.close();
    const session = connect(`http://127.0.0.1:${this.#port}`, { settings: { enablePush: false } });
    session.setMaxListeners(0);
    session.on("error", () => {});
    session.on("goaway", () => session.close());
    this.#session = session;
    this.#served = 1;
    return session;
  }

  close(): void {
    this.#session?.destroy();
    this.#session = undefined;
  }
}

/** Wraps a message in a gRPC frame. */
export function framed(message: Uint8Array, flags = 0, length = message.length): Uint8Array {
  const frame = new Uint8Array(5 + message.length);
  frame[0] = flags;
  new DataView(frame.buffer).setUint32(1, length);
  frame.set(message, 5);
  return frame;
}

function joined(parts: readonly Uint8Array[]): Uint8Array {
  const bytes = new Uint8Array(parts.reduce((total, { length }) => total + length, 0));
  let at = 0;
  for (const part of parts) {
    bytes.set(part, at);
    at += part.length;
  }
  return bytes;
}

function codeOf(error: unknown): string {
  return error instanceof Error && "code" in error ? String(error.code) : "unknown";
}
