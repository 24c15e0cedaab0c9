import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";

export const ROUND_TRIP_MS = 300;

/** A loopback port that relays to a Unix socket, and delays each direction by half a round trip. */
export interface SlowLink extends Disposable {
  /** The `host:port` that clients connect to. */
  readonly address: string;
  readonly socketPath: string;
}

export async function startSlowLink(socketPath: string): Promise<SlowLink> {
  const sockets = new Set<Socket>();
  // Timers with the same duration fire in the order in which they were set.
  const delay = (deliver: () => void) => setTimeout(deliver, ROUND_TRIP_MS / 2);
  const relay = (from: Socket, to: Socket): void => {
    sockets.add(from);
    from.on("data", (chunk) => delay(() => to.writable && to.write(chunk)));
    from.on("end", () => delay(() => to.end()));
    from.on("error", () => delay(() => to.destroy()));
    from.on("close", () => sockets.delete(from));
  };
  const server = createServer({ allowHalfOpen: true, noDelay: true }, (client) => {
    const upstream = connect({ path: socketPath, allowHalfOpen: true });
    relay(client, upstream);
    relay(upstream, client);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    address: `localhost:${(server.address() as AddressInfo).port}`,
    socketPath,
    [Symbol.dispose]() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}
