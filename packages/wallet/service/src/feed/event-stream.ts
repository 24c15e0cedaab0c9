import { once } from "node:events";
import type { ServerResponse } from "node:http";
import { type Follower, follow } from "./feed-source.ts";

/** Between signs of life, by which both sides and all proxies learn that the connection stands. */
export const HEARTBEAT_MS = 15_000;

/** Answers with server-sent events, until either side ends it. */
export async function sendEvents(response: ServerResponse, follower: Follower): Promise<void> {
  const { source, after, isAllowed } = follower;
  // The client may have disconnected while it was being authorized.
  if (response.destroyed) return;
  const closed = new AbortController();
  response.on("close", () => closed.abort());
  response.writeHead(200, { "content-type": "text/event-stream", "x-accel-buffering": "no" });
  if (response.req.method === "HEAD") return void response.end();
  response.write(":\n\n");
  const heartbeat = setInterval(() => {
    if (isAllowed()) response.write(":\n\n");
    else closed.abort();
  }, HEARTBEAT_MS);
  const signal = AbortSignal.any([follower.signal, closed.signal]);
  try {
    for await (const { cursor, json } of follow(source, after, signal)) {
      if (!isAllowed()) break;
      const isTaken = response.write(`id: ${cursor}\nevent: ${source.name}\ndata: ${json}\n\n`);
      // No more is held in memory than a slow client takes.
      if (!isTaken) await once(response, "drain", { signal });
    }
  } catch (error) {
    if (!signal.aborted) throw error;
  } finally {
    clearInterval(heartbeat);
    response.end();
  }
}
