import { once } from "node:events";
import { createServer, request } from "node:http";
import { pipeline } from "node:stream";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";

/**
 * An HTTP proxy for a browser, which forwards requests only to loopback. Use it to block requests across a reload,
 * because Playwright's routes sometimes let a request through if its worker ends first.
 */
interface BlockingProxy extends Disposable {
  readonly url: string;
  /** Closes the connection of each request whose URL matches, until the result is disposed of. */
  block(pattern: RegExp): Disposable;
}

export async function startBlockingProxy(): Promise<BlockingProxy> {
  const blocked = new Set<RegExp>();
  const server = createServer((incoming, outgoing) => {
    const { url = "", method, headers } = incoming;
    const fail = () => void outgoing.destroy();
    const isLoopback = /^http:\/\/(?:localhost|127\.0\.0\.1):\d+\//.test(url);
    if (!isLoopback || [...blocked].some((pattern) => pattern.test(url))) return fail();
    const upstream = request(url, { method, headers, agent: false }, (response) => {
      outgoing.writeHead(response.statusCode ?? 502, response.headers);
      pipeline(response, outgoing, (error) => error && fail());
    });
    incoming.pipe(upstream.on("error", fail));
    outgoing.on("close", () => upstream.destroy());
  });
  const [port] = await freePorts(1);
  await once(server.listen(port, "127.0.0.1"), "listening");
  return {
    url: `http://127.0.0.1:${port}`,
    block(pattern) {
      blocked.add(pattern);
      return { [Symbol.dispose]: () => void blocked.delete(pattern) };
    },
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  };
}
