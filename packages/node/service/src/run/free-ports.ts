import { createServer, type Server } from "node:net";

/**
 * The port range to search for free ports. It is below the ephemeral range (32768 and up), because an outgoing
 * connection could take an ephemeral port after it is probed but before a server listens on it. It starts above
 * 10080, the highest port that browsers and `fetch` block.
 */
const FIRST = 10_081;
const COUNT = 22_000;

/** Returns `count` distinct free ports that are not `excluded`. Each port is kept open until all of them have been found. */
export async function freePorts(count: number, excluded?: ReadonlySet<number>): Promise<number[]> {
  const held = new Map<number, Server>();
  while (held.size < count) {
    const port = FIRST + Math.floor(Math.random() * COUNT);
    const server = held.has(port) || excluded?.has(port) ? undefined : await listen(port);
    if (server !== undefined) held.set(port, server);
  }
  await Promise.all([...held.values()].map(close));
  return [...held.keys()];
}

/** Returns whether a port is free on both loopback addresses. */
export async function isFree(port: number): Promise<boolean> {
  const server = await listen(port);
  if (server !== undefined) await close(server);
  return server !== undefined;
}

/** Returns whether an error was caused by a port that is already in use. */
export function isPortTaken(error: unknown): boolean {
  for (let cause = error; cause instanceof Error; cause = cause.cause) {
    if ("code" in cause && cause.code === "EADDRINUSE") return true;
  }
  return false;
}

/**
 * Listens on a port of 127.0.0.1. Returns undefined if it is in use there or on ::1, because clients may resolve
 * `localhost` to either address.
 */
async function listen(port: number): Promise<Server | undefined> {
  try {
    const probe = await listenOn("::1", port);
    if (probe === undefined) return undefined;
    await close(probe);
  } catch {
    // Without IPv6 loopback, no other server can listen there. Any other problem also occurs below.
  }
  return listenOn("127.0.0.1", port);
}

/** Returns a listening server, or undefined if the port is in use. Throws on any other error. */
function listenOn(host: string, port: number): Promise<Server | undefined> {
  return new Promise((resolve, reject) => {
    const server = createServer((socket) => socket.destroy());
    server.once("error", (error) => (isPortTaken(error) ? resolve(undefined) : reject(error)));
    server.listen(port, host, () => resolve(server));
  });
}

function close(server: Server): Promise<void> {
  return new Promise((resolve) => server.close(() => resolve()));
}
