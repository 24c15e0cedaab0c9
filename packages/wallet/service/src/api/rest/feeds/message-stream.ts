import type { WebSocket } from "ws";
import { HEARTBEAT_MS } from "./event-stream.ts";
import { type Follower, follow } from "./feed-source.ts";

/** The WebSocket close codes (RFC 6455 section 7.4.1). */
const GOING_AWAY = 1001;
const POLICY_VIOLATION = 1008;
const INTERNAL_ERROR = 1011;

/** Sends each event as a WebSocket message until either side closes the connection. Never rejects. */
export async function sendMessages(client: WebSocket, follower: Follower): Promise<void> {
  const { source, after, isAllowed } = follower;
  const closed = new AbortController();
  let isAlive = true;
  client.on("close", () => closed.abort());
  // The socket closes automatically after an error.
  client.on("error", () => {});
  client.on("pong", () => {
    isAlive = true;
  });
  const refuse = () =>
    client.close(POLICY_VIOLATION, "the API key was revoked, or no longer has the required scope");
  const heartbeat = setInterval(() => {
    if (!isAlive) return client.terminate();
    if (!isAllowed()) return refuse();
    isAlive = false;
    client.ping();
  }, HEARTBEAT_MS);
  const signal = AbortSignal.any([follower.signal, closed.signal]);
  try {
    for await (const { json } of follow(source, after, signal)) {
      if (!isAllowed()) return refuse();
      // Send one message at a time, so that a slow client does not cause unbounded buffering.
      await new Promise<void>((resolve, reject) => {
        client.send(json, (error) => (error instanceof Error ? reject(error) : resolve()));
      });
    }
  } catch {
    client.close(signal.aborted ? GOING_AWAY : INTERNAL_ERROR);
  } finally {
    clearInterval(heartbeat);
  }
}
