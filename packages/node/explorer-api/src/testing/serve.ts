import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { RequestHandler } from "../http/api-handler.ts";

/** A local server for an explorer API. */
export interface Served {
  /** The API's base URL, without a trailing slash. */
  readonly root: string;
  /** Fetches a path and returns its JSON body. Throws on an error status. */
  ask<T>(path: string): Promise<T>;
  close(): Promise<void>;
}

/** Starts a server for a handler. Unhandled requests get status 410. */
export async function serve(handle: RequestHandler): Promise<Served> {
  const server = createServer(async (request, response) => {
    if (!(await handle(request, response))) response.writeHead(410).end();
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const root = `http://127.0.0.1:${(server.address() as AddressInfo).port}/api/v1`;
  return {
    root,
    async ask<T>(path: string) {
      const response = await fetch(root + path);
      if (!response.ok) throw new Error(`${path} returned HTTP ${response.status}`);
      return (await response.json()) as T;
    },
    async close() {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}
