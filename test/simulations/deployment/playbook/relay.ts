import { once } from "node:events";
import { connect, createServer, type ListenOptions, type NetConnectOpts } from "node:net";
import { pipeline } from "node:stream";

/** Forwards every connection to one fixed destination, until the result is disposed of. */
export async function relay(from: ListenOptions, to: NetConnectOpts): Promise<Disposable> {
  const server = createServer({ allowHalfOpen: true }, (client) => {
    const upstream = connect({ ...to, allowHalfOpen: true });
    // A failure closes both connections, so the client reports it.
    pipeline(client, upstream, () => {});
    pipeline(upstream, client, () => {});
    client.unref();
    upstream.unref();
  }).listen(from);
  await once(server, "listening");
  return { [Symbol.dispose]: () => void server.close() };
}
