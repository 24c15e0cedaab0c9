import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { startMobilecoin } from "../../testkit/cli/mobilecoin.ts";

const env = { ...process.env, NODE_OPTIONS: "--inspect-port=0" };

test("a server keeps serving after SIGUSR1 and SIGHUP, and opens no debugger", async () => {
  await using server = startMobilecoin(
    ["admin-http-gateway", "--listen-port", "0", "--admin-uri", "insecure-mca://unused.invalid/"],
    env,
  );
  const [url] = await server.says(/http:\S+/);
  server.kill("SIGUSR1");
  server.kill("SIGHUP");
  expect((await fetch(new URL("/unknown", url))).status).toBe(404);
  server.kill("SIGTERM");
  expect(await server.ended).toMatchObject({ status: 0, err: "" });
});

test("a devnet stops gracefully on SIGHUP", async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "signals-"));
  await using devnet = startMobilecoin(
    ["devnet", "--nodes", "1", "--no-prompt", "--data-dir", directory.path],
    env,
  );
  await devnet.says(/Running\. Press/);
  devnet.kill("SIGHUP");
  expect(await devnet.ended).toMatchObject({
    status: 0,
    out: expect.stringContaining("The network has stopped"),
  });
});
