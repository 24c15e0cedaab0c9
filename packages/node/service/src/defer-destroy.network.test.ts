import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { once } from "node:events";
import type { Http2Session, Http2Stream } from "node:http2";
import { createClient } from "@connectrpc/connect";
import { Health } from "@mobilecoin-ts/wire/gen/health_pb";
import { expect, test } from "vitest";
import { failureOf, testServers } from "./testing/test-servers.ts";

const { cleanups, serve, transportTo } = testServers();

/** Resolves to the session of the next stream that this side creates. */
function nextSession(side: "client" | "server"): Promise<Http2Session | undefined> {
  return new Promise((resolve) => {
    const channel = `http2.${side}.stream.created`;
    const listener = (message: unknown) => resolve((message as { stream: Http2Stream }).stream.session);
    subscribe(channel, listener);
    cleanups.push(() => unsubscribe(channel, listener));
  });
}

test("neither side destroys its session while it parses input, if a client closes after a failed call", async () => {
  const sessions = Promise.all([nextSession("client"), nextSession("server")]);
  const transport = transportTo((await serve()).uri);
  const health = createClient(Health, transport);
  await health.ping({});
  const [client, server] = await sessions;
  if (client === undefined || server === undefined) throw new Error("expected a session on each side");
  const closed = [client, server].map((session) => new Promise((resolve) => session.once("close", resolve)));
  const isDestroyedByGoAway = once(server, "goaway").then(() => server.destroyed);

  await failureOf(health.check({}));
  transport.close();

  expect(client.destroyed).toBe(false);
  expect(await isDestroyedByGoAway).toBe(false);
  await Promise.all(closed);
});
