import { connect, type Socket } from "node:net";
import { concat } from "@mobilecoin-ts/crypto";
import type { FuzzRandom } from "../fuzz/random.ts";

const PREFACE = new TextEncoder().encode("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
/** How long half-open and slow connections stay open, in milliseconds. */
const LINGER_MS = 300;

/**
 * Opens a new connection and sends garbage, malformed HTTP/1.1 or HTTP/2, slow data or nothing. Returns the outcome.
 */
export function rawConnection(random: FuzzRandom, port: number): Promise<string> {
  const text = (value: string): Uint8Array => new TextEncoder().encode(value);
  switch (random.below(10)) {
    case 0:
      return sendRaw(port, [random.bytes(random.below(2000))]);
    case 1:
      return sendRaw(port, [PREFACE, random.bytes(random.below(2000))]);
    case 2:
      return sendRaw(port, [PREFACE, ...Array.from({ length: 1 + random.below(20) }, () => h2Frame(random))]);
    case 3:
      return sendRaw(port, [PREFACE.subarray(0, random.below(PREFACE.length))], LINGER_MS);
    case 4:
      return sendRaw(port, [
        text(
          random.pick([
            "GET / HTTP/1.1\r\n\r\n",
            "POST /consensus_common.BlockchainAPI/GetBlocks HTTP/1.1\r\ncontent-length: 99999999\r\n\r\n",
            "POST / HTTP/1.1\r\nhost: x\r\ntransfer-encoding: chunked\r\n\r\nffffffffff\r\n",
            "POST / HTTP/1.1\r\nhost: x\r\ncontent-length: -1\r\n\r\n",
            "CONNECT x:1 HTTP/1.1\r\nhost: x\r\n\r\n",
            `GET /${"a".repeat(random.below(40_000))} HTTP/1.1\r\nhost: x\r\n\r\n`,
            `GET / HTTP/1.1\r\n${"x: y\r\n".repeat(random.below(3000))}\r\n`,
          ]),
        ),
      ]);
    case 5:
      return sendRaw(
        port,
        [...text("POST / HTTP/1.1\r\nhost: x\r\n")].slice(0, 12).map((byte) => Uint8Array.of(byte)),
        20,
      );
    case 6:
      return sendRaw(port, [], LINGER_MS);
    case 7:
      // Send too many trailers, then an unsolicited ping acknowledgement, which ends the session.
      return sendRaw(port, [PREFACE, SETTINGS, request(1), frame(HEADERS, 5, 1, fields(200)), PONG]);
    case 8:
      return sendRaw(port, [PREFACE, SETTINGS, ...rapidResets(100 + random.below(900))]);
    default:
      // Send a TLS ClientHello to a plaintext port.
      return sendRaw(port, [Uint8Array.of(0x16, 3, 1, 2, 0, 1), random.bytes(512)]);
  }
}

const HEADERS = 1;
const SETTINGS = frame(4, 0, 0, new Uint8Array(0));
const PONG = frame(6, 1, 0, new Uint8Array(8));

/** Returns the frames of calls that are canceled immediately after they start. */
function rapidResets(count: number): Uint8Array[] {
  return Array.from({ length: count }, (_, i) => {
    const stream = 2 * i + 1;
    const call = frame(0, 1, stream, new Uint8Array(5));
    return concat(request(stream), call, frame(3, 0, stream, Uint8Array.of(0, 0, 0, 8)));
  });
}

/** Returns the HEADERS frame of a health check. */
function request(stream: number): Uint8Array {
  const headers = [
    [":method", "POST"],
    [":scheme", "http"],
    [":authority", "a"],
    [":path", "/grpc.health.v1.Health/Check"],
    ["content-type", "application/grpc"],
  ] as const;
  return frame(HEADERS, 4, stream, concat(...headers.map(([name, value]) => field(name, value))));
}

const fields = (count: number): Uint8Array =>
  concat(...Array.from({ length: count }, (_, i) => field(`name-${i}`, `value-${i}`)));

/** Encodes a literal header field without indexing (RFC 7541 section 6.2.2). */
function field(name: string, value: string): Uint8Array {
  const text = (characters: string) => [characters.length, ...new TextEncoder().encode(characters)];
  return Uint8Array.from([0, ...text(name), ...text(value)]);
}

function frame(type: number, flags: number, stream: number, payload: Uint8Array): Uint8Array {
  const head = new Uint8Array(9);
  const view = new DataView(head.buffer);
  view.setUint32(0, payload.length * 256 + type);
  head[4] = flags;
  view.setUint32(5, stream);
  return concat(head, payload);
}

/** Returns a frame with a random type and stream, whose declared length may be wrong. */
function h2Frame(random: FuzzRandom): Uint8Array {
  const payload = random.bytes(random.below(100));
  const length = random.once(8) ? random.below(2 ** 24) : payload.length;
  const stream = random.pick([0, 1, 3, 5, 2 ** 31 - 1]);
  const head = new Uint8Array(9);
  const view = new DataView(head.buffer);
  view.setUint32(0, length * 256 + random.below(random.once(4) ? 256 : 11));
  head[4] = random.below(256);
  view.setUint32(5, stream);
  const frame = new Uint8Array(9 + payload.length);
  frame.set(head);
  frame.set(payload, 9);
  return frame;
}

async function sendRaw(port: number, pieces: readonly Uint8Array[], pauseMs = 0): Promise<string> {
  const socket: Socket = connect(port, "127.0.0.1");
  let ended = "left";
  const closed = new Promise<void>((resolve) => {
    socket.once("close", () => resolve());
  });
  socket.on("error", () => {
    ended = "connection reset";
  });
  socket.on("data", () => {
    ended = "answered";
  });
  socket.once("end", () => {
    if (ended === "left") ended = "closed";
  });
  for (const piece of pieces) {
    if (socket.destroyed) break;
    socket.write(piece);
    if (pauseMs > 0) await new Promise((resolve) => setTimeout(resolve, pauseMs));
  }
  const timer = setTimeout(() => socket.destroy(), Math.max(pauseMs, LINGER_MS));
  await closed;
  clearTimeout(timer);
  return ended;
}
