import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";

const HOST = "127.0.0.1";
/** Timers have a resolution of 1 ms, so data that is due within half of that is sent immediately. */
const ROUNDING_MS = 0.5;

/** Forwards one loopback port to another and delays each direction by half of `rttMs`. Bandwidth is unlimited. */
export async function openDelayedLink(from: number, to: number, rttMs: number): Promise<Disposable> {
  const server = createServer({ noDelay: true }, (near) => {
    const far = connect({ port: to, host: HOST, noDelay: true });
    forward(near, far, rttMs / 2);
    forward(far, near, rttMs / 2);
  }).listen(from, HOST);
  await once(server, "listening");
  return { [Symbol.dispose]: () => void server.close() };
}

function forward(source: Socket, target: Socket, delayMs: number): void {
  const queue: { readonly data: Uint8Array; readonly dueAt: number }[] = [];
  const flush = (): void => {
    for (let next = queue[0]; next !== undefined; next = queue[0]) {
      const waitMs = next.dueAt - performance.now();
      if (waitMs > ROUNDING_MS) {
        setTimeout(flush, waitMs);
        return;
      }
      target.write(next.data);
      queue.shift();
    }
  };
  source.on("data", (data: Uint8Array) => {
    if (queue.push({ data, dueAt: performance.now() + delayMs }) === 1) flush();
  });
  // An error also closes the socket, and the node reconnects as it would on a real network.
  source.on("error", () => undefined).on("close", () => target.destroy());
}
