import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";

const HOST = "127.0.0.1";
/** Timers have a resolution of 1 ms, so data that is due within half of that is sent immediately. */
const ROUNDING_MS = 0.5;
/** With limited bandwidth, data arrives in small slices instead of whole chunks. */
const SLICES_PER_SECOND = 20;
const MAX_SLICE_BYTES = 1 << 20;

/**
 * A TCP relay on loopback. It can delay traffic, and it can drop traffic without closing connections, like a host that
 * has lost power.
 */
export interface Relay extends Disposable {
  readonly port: number;
  /** Silences the open connections. New connections work. */
  silence(): void;
  /** Silences the open connections and all later ones. */
  silenceAll(): void;
  /**
   * Delivers the next request that contains `text` after `skipped` others, and silences its connection before the response.
   * Calls `onSilenced` at that moment.
   */
  silenceAfter(text: string, skipped?: number, onSilenced?: () => void): void;
  /** Cancels a `silenceAfter` whose request has not arrived. */
  cancelSilenceAfter(): void;
}

export interface RelayOptions {
  /** The port to listen on. Default: a free port. */
  readonly port?: number;
  /** The latency to add, half in each direction. Default: none. */
  readonly roundTripMs?: number;
  /** The time that each connection takes to open, in addition to the latency. Default: none. */
  readonly connectMs?: number;
  /** The bandwidth of each connection, in each direction. Default: unlimited. */
  readonly bytesPerSecond?: number;
}

/** Starts a relay to `target`, which is a loopback port or the path of a Unix socket. */
export async function startRelay(
  target: number | string,
  {
    port: requestedPort,
    roundTripMs = 0,
    connectMs = 0,
    bytesPerSecond = Number.POSITIVE_INFINITY,
  }: RelayOptions = {},
): Promise<Relay> {
  const destination = typeof target === "number" ? { host: HOST, port: target } : { path: target };
  const socketOptions = { allowHalfOpen: true, noDelay: true };
  const sockets = new Set<Socket>();
  const silent = new WeakSet<Socket>();
  let isAllSilent = false;
  let trigger: string | undefined;
  let skips = 0;
  let onTrigger: (() => void) | undefined;
  const server = createServer(socketOptions, (client) => {
    const upstream = connect({ ...destination, ...socketOptions });
    const isSilent = () => isAllSilent || silent.has(client);
    for (const [from, to] of [
      [client, upstream],
      [upstream, client],
    ] as const) {
      const delay = createDelayQueue(roundTripMs / 2, connectMs);
      const sliceBytes = Math.min(Math.ceil(bytesPerSecond / SLICES_PER_SECOND), MAX_SLICE_BYTES);
      sockets.add(from);
      from.on("data", (chunk: Buffer) => {
        if (isSilent()) return;
        for (let start = 0; start < chunk.length; start += sliceBytes) {
          const slice = chunk.subarray(start, start + sliceBytes);
          delay(() => to.writable && to.write(slice), (1_000 * slice.length) / bytesPerSecond);
        }
        if (from !== client || trigger === undefined || !chunk.includes(trigger) || skips-- > 0) return;
        trigger = undefined;
        silent.add(client);
        onTrigger?.();
      });
      from.on("end", () => isSilent() || delay(() => to.end()));
      from.on("error", () => isSilent() || delay(() => to.destroySoon()));
      from.on("close", () => sockets.delete(from));
    }
  });
  const port = requestedPort ?? (await freePorts(1))[0]!;
  await once(server.listen(port, HOST), "listening");
  return {
    port,
    silence() {
      for (const socket of sockets) silent.add(socket);
    },
    silenceAll() {
      isAllSilent = true;
    },
    silenceAfter(text, skipped = 0, onSilenced = undefined) {
      skips = skipped;
      trigger = text;
      onTrigger = onSilenced;
    },
    cancelSilenceAfter() {
      trigger = undefined;
    },
    [Symbol.dispose]() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}

/**
 * Returns a function that runs each action after `delayMs`, in order. Without a delay, it runs them synchronously. The link
 * is busy for `connectMs` at first, and for `sendMs` before each action.
 */
function createDelayQueue(delayMs: number, connectMs: number): (action: () => void, sendMs?: number) => void {
  let freeAt = performance.now() + connectMs;
  const queue: { readonly action: () => void; readonly dueAt: number }[] = [];
  const flush = (): void => {
    for (let next = queue[0]; next !== undefined; next = queue[0]) {
      const waitMs = next.dueAt - performance.now();
      if (waitMs > ROUNDING_MS) {
        setTimeout(flush, waitMs).unref();
        return;
      }
      next.action();
      queue.shift();
    }
  };
  return (action, sendMs = 0) => {
    freeAt = Math.max(freeAt, performance.now()) + sendMs;
    if (queue.push({ action, dueAt: freeAt + delayMs }) === 1) flush();
  };
}
