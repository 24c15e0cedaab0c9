import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer, type RequestListener } from "node:http";
import { join } from "node:path";
import { useProxy } from "@mobilecoin-ts/sdk/proxy";
import { startTestProxy } from "@mobilecoin-ts/service/testing";
import { expect, onTestFinished, test } from "vitest";
import { postTo } from "../../../packages/wallet/service/src/api/rest/webhooks/post.ts";
import { startMobilecoin } from "../../testkit/cli/mobilecoin.ts";
import { startCliNetwork } from "./cli-network.ts";

const env = {
  ...process.env,
  NODE_OPTIONS: `--import=${new URL("connection-log.ts", import.meta.url)}`,
  MC_PASSWORD: "correct horse",
  AWS_ACCESS_KEY_ID: "id",
  AWS_SECRET_ACCESS_KEY: "secret",
  AWS_EC2_METADATA_DISABLED: "true",
  NO_PROXY: "*",
};

const listOutgoing = (err: string) => [...new Set(err.match(/(?<=outgoing: ).*/g))];

async function serve(listener: RequestListener): Promise<number> {
  const server = createServer(listener);
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const address = server.address();
  return typeof address === "object" && address !== null ? address.port : 0;
}

test("send fetches the network file, syncs, reads a Fog report and pays only through the proxy", async () => {
  await using network = await startCliNetwork("node.test");
  using proxy = await startTestProxy("socks5");
  const port = await serve((_, response) => response.end(readFileSync(network.file)));
  const send = [
    ...`send --from bob --to ann --amount 1 --yes --network http://file.test:${port}`.split(" "),
    "--data-dir",
    network.dataDir,
  ];
  await using direct = startMobilecoin(send, env);
  await using proxied = startMobilecoin([...send, "--proxy", proxy.url], env);
  expect(listOutgoing((await direct.ended).err)).toEqual(["DNS file.test"]);
  const { out, err } = await proxied.ended;
  expect(out, err).toMatch(/^Paid 1 MOB/);
  expect(listOutgoing(err)).toEqual([`127.0.0.1:${proxy.port}`]);
  expect(new Set(proxy.targets)).toEqual(new Set([`file.test:${port}`, `node.test:${network.port}`]));
  expect(out + err).not.toContain("hunter2");
});

test.each([
  ["wallet-service", "http"],
  ["mobilecoind", "socks5"],
] as const)("%s reaches nodes and a private S3 archive only through a %s proxy", async (command, scheme) => {
  await using network = await startCliNetwork("node.test");
  using proxy = await startTestProxy(scheme);
  const signed = Promise.withResolvers<string>();
  const port = await serve(({ headers }, response) => {
    if (headers.authorization !== undefined) signed.resolve(headers.authorization);
    response.writeHead(403).end();
  });
  const flags =
    command === "wallet-service"
      ? ["--wallet-db", join(network.dataDir, "service"), "--listen-port=0", "--no-mobilecoind"]
      : [`--peer=insecure-mc://node.test:${network.port}/`];
  await using server = startMobilecoin(
    [
      command,
      ...flags,
      "--no-api-key",
      "--chain-id=memory",
      `--network=${network.file}`,
      `--ledger-db=${join(network.dataDir, "ledger")}`,
      // The test node serves no block headers, so only the watcher reads the archive.
      `--watcher-db=${join(network.dataDir, "watcher")}`,
      `--tx-source-url=s3://bucket/blocks?endpoint=http://s3.test:${port}`,
    ],
    { ...env, MC_PROXY: proxy.url },
  );
  expect(await Promise.race([signed.promise, server.ended.then(({ err }) => err)])).toContain(
    "Credential=id/",
  );
  await expect.poll(() => proxy.targets).toContain(`node.test:${network.port}`);
  server.kill("SIGTERM");
  const { out, err } = await server.ended;
  expect(listOutgoing(err)).toEqual([`127.0.0.1:${proxy.port}`]);
  expect(out + err).not.toContain("hunter2");
});

test.each(["socks5", "http"] as const)("webhooks and their redirects use a %s proxy", async (scheme) => {
  using proxy = await startTestProxy(scheme);
  using _ = useProxy(proxy.url);
  const last = await serve((_, response) => response.end());
  const first = await serve((_, response) =>
    response.writeHead(307, { location: `http://last.test:${last}/` }).end(),
  );
  const post = (allowPrivate: boolean) =>
    postTo(
      { url: `http://first.test:${first}/`, allowPrivate, redirects: 1 },
      {},
      "{}",
      new AbortController().signal,
    );
  await post(true);
  await expect(post(false)).rejects.toThrow("must use https");
  expect(proxy.targets).toEqual([`first.test:${first}`, `last.test:${last}`]);
});
