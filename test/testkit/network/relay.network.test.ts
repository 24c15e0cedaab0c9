import { once } from "node:events";
import { mkdtempDisposableSync } from "node:fs";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { expect, test } from "vitest";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { startRelay } from "./relay.ts";

const createEchoServer = () => createServer({ allowHalfOpen: true }, (socket) => socket.pipe(socket));
const exchange = (port: number, request: string) => text(connect(port, "127.0.0.1").end(request));

test("delays traffic to a Unix socket, and delivers the response before the end", async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "relay-"));
  const path = join(directory.path, "echo.sock");
  await using server = createEchoServer();
  await once(server.listen(path), "listening");
  using relay = await startRelay(path, { roundTripMs: 100 });
  const start = performance.now();
  expect(await exchange(relay.port, "ping")).toBe("ping");
  expect(performance.now() - start).toBeGreaterThanOrEqual(99);
});

test("delivers the chosen request, and then silences only its connection", async () => {
  const [target = 0, port = 0] = await freePorts(2);
  await using server = createEchoServer();
  await once(server.listen(target, "127.0.0.1"), "listening");
  using relay = await startRelay(target, { port });
  relay.silenceAfter("COMMIT");
  const delivered = new Promise((resolve) =>
    server.once("connection", (socket) => socket.once("data", resolve)),
  );
  const silenced = connect(port, "127.0.0.1").end("COMMIT");
  expect(String(await delivered)).toBe("COMMIT");
  expect(await exchange(port, "COMMIT")).toBe("COMMIT");
  expect([silenced.bytesRead, silenced.destroyed]).toEqual([0, false]);
  silenced.destroy();
});

test("closes a connection if the target is down", async () => {
  const [target = 0, port = 0] = await freePorts(2);
  using relay = await startRelay(target, { port });
  expect(await text(connect(relay.port, "127.0.0.1"))).toBe("");
});
