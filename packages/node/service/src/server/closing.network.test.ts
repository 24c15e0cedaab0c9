import { Code, type ConnectRouter } from "@connectrpc/connect";
import { Health } from "@mobilecoin-ts/wire/gen/health_pb";
import { describe, expect, test } from "vitest";
import { DATA, failureOf, testServers } from "../testing/test-servers.ts";

const { clientOf, dial, serve } = testServers();

describe("closing", () => {
  function held(): {
    readonly routes: (router: ConnectRouter) => void;
    readonly release: () => void;
    started: boolean;
  } {
    let release = () => {};
    const gate = new Promise<void>((resolve) => {
      release = resolve;
    });
    const state = {
      started: false,
      release,
      routes: (router: ConnectRouter) => {
        router.service(Health, {
          ping: async ({ data }) => {
            state.started = true;
            await gate;
            return { data };
          },
        });
      },
    };
    return state;
  }

  test("lets an in-flight call finish", async () => {
    const gate = held();
    const server = await serve({ routes: gate.routes });
    const call = clientOf(server.uri).ping({ data: DATA });
    await expect.poll(() => gate.started).toBe(true);
    const closing = server.close({ graceMs: 3_600_000 });
    await expect(closeEnough(closing)).resolves.toBe("still closing");
    const late = await failureOf(clientOf(server.uri).ping({ data: DATA }));
    expect(late.code).toBe(Code.Unavailable);
    gate.release();
    expect((await call).data).toEqual(DATA);
    await closing;
  });

  test("aborts a call when the grace period ends", async () => {
    const gate = held();
    const server = await serve({ routes: gate.routes });
    const call = failureOf(clientOf(server.uri).ping({ data: DATA }));
    await expect.poll(() => gate.started).toBe(true);
    await server.close({ graceMs: 20 });
    expect([Code.Unavailable, Code.Canceled, Code.Aborted, Code.Internal]).toContain((await call).code);
    expect(server.connectionCount).toBe(0);
  });

  test("does not wait for idle HTTP/1.1 or HTTP/2 connections, or for half-open ones", async () => {
    const server = await serve();
    await clientOf(server.uri).ping({ data: DATA });
    await fetch(`http://127.0.0.1:${server.port}/`).then((response) => response.arrayBuffer());
    dial(server);
    await expect.poll(() => server.connectionCount).toBe(3);
    // The test timeout is shorter than this.
    await server.close({ graceMs: 3_600_000 });
  });

  const closeEnough = (closing: Promise<void>) =>
    Promise.race([closing, new Promise((resolve) => setTimeout(() => resolve("still closing"), 30))]);
});
