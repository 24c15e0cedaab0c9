import { execFile } from "node:child_process";
import { connect, createServer, type ServerHttp2Session } from "node:http2";
import type { AddressInfo } from "node:net";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { holdNativeSession } from "./hold-native-session.ts";

test("finds a session's native handle in this version of Node.js", async () => {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const connected = new Promise<ServerHttp2Session>((resolve) => server.once("session", resolve));
  const client = connect(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  expect(holdNativeSession(await connected)).toBe(true);
  client.destroy();
  await new Promise((resolve) => server.close(resolve));
});

test("a server survives garbage collection while a connection with rejected trailers closes", async () => {
  const program = fileURLToPath(new URL("./testing/refused-trailers.ts", import.meta.url));
  const { stdout } = await promisify(execFile)(process.execPath, ["--expose-gc", program], {
    timeout: 250_000,
  });
  expect(stdout).toBe("outlived 10 connections\n");
});
