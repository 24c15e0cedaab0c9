import { once } from "node:events";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { httpApp, startHttpServer } from "../http/index.ts";
import { createLogger, silentLogger } from "../logger.ts";
import { MetricsRegistry } from "../metrics.ts";
import { watchResources } from "./watch-resources.ts";

test("logs the exhausted resource behind repeated errors once, and keeps the original entries", () => {
  const lines: unknown[] = [];
  const logger = createLogger({
    name: "test",
    destination: { write: (line) => lines.push(JSON.parse(line)) },
  });
  const cause = Object.assign(new Error("write failed"), { code: "EDQUOT", path: "/data/state" });
  for (let i = 0; i < 2; i++)
    logger.child({ i }).warn({ err: new Error("cannot save", { cause }) }, "retrying");
  expect(lines).toMatchObject([
    { code: "EDQUOT", path: "/data/state", msg: expect.stringContaining("the disk is full") },
    { i: 0, msg: "retrying" },
    { i: 1, msg: "retrying" },
  ]);
});

test("publishes the disk space of a path that does not exist yet", async () => {
  const metrics = new MetricsRegistry();
  using _watch = watchResources({ paths: [join(tmpdir(), "not/yet")], logger: silentLogger, metrics });
  expect(await metrics.text()).toMatch(/^disk_size_bytes\{path=".*yet"\} [1-9]/m);
});

test("an HTTP server closes a connection that never sends anything", async () => {
  await using server = await startHttpServer({
    host: "127.0.0.1",
    port: 0,
    app: httpApp(),
    requestTimeoutMs: 50,
  });
  await once(connect(server.port, "127.0.0.1").resume(), "close");
});
