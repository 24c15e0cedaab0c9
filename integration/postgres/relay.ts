import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import { freePorts } from "../../packages/devnet/src/ports.ts";

/** A TCP relay on loopback that can drop traffic without closing connections, like a host that has lost power. */
export interface Relay extends Disposable {
  readonly port: number;
  /** Silences the open connections. New connections work. */
  silence(): void;
  /** Silences the open connections and all later ones. */
  silenceAll(): void;
  /** Delivers the next request that contains `text` after `skipped` others, and silences its connection before the response. */
  silenceAfter(text: string, skipped?: number): void;
}

export async function startRelay(targetPort: number): Promise<Relay> {
  const sockets = new Set<Socket>();
  const silent = new Set<Socket>();
  let isAllSilent = false;
  let trigger: string | undefined;
  let skips = 0;
  const server = createServer({ allowHalfOpen: true }, (client) => {
    const upstream = connect(targetPort, "127.0.0.1");
    const isSilent = () => isAllSilent || silent.has(client);
    for (const [from, to] of [
      [client, upstream],
      [upstream, client],
    ] as const) {
      sockets.add(from);
      const end = () => isSilent() || to.end();
      from.on("error", end).on("end", end);
      from.on("data", (chunk) => {
        if (isSilent()) return;
        to.write(chunk);
        if (from !== client || trigger === undefined || !chunk.includes(trigger) || skips-- > 0) return;
        trigger = undefined;
        silent.add(client);
      });
    }
  });
  const [port = 0] = await freePorts(1);
  await once(server.listen(port, "127.0.0.1"), "listening");
  return {
    port,
    silence() {
      for (const socket of sockets) silent.add(socket);
    },
    silenceAll() {
      isAllSilent = true;
    },
    silenceAfter(text, skipped = 0) {
      skips = skipped;
      trigger = text;
    },
    [Symbol.dispose]() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}
