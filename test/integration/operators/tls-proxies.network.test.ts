/** Runs the SDK and an archive reader through real proxies, which offer HTTP/2 and manage connections in their own ways. */
import { spawn } from "node:child_process";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { request } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { getCACertificates, setDefaultCACertificates, type TLSSocket } from "node:tls";
import { createClient } from "@connectrpc/connect";
import { openOverHttp } from "@mobilecoin-ts/ledger";
import { httpTransport } from "@mobilecoin-ts/sdk";
import { startServer } from "@mobilecoin-ts/service";
import { selfSigned } from "@mobilecoin-ts/service/testing";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { FogBlockAPI } from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { formatCaddyfile } from "../../../packages/operations/src/fog-host/setup/next-steps.ts";
import { listMissing } from "../../../scripts/test-run/requirements.ts";
import { startRelay } from "../../testkit/network/relay.ts";

const MIB = 1024 * 1024;
const ARCHIVE_FILE = Buffer.alloc(6 * MIB, "blocks");
/** The blocks of a response near Fog ledger's limit. */
const LARGE_BLOCKS = [{ outputs: [{ eMemo: { data: new Uint8Array(15 * MIB) } }] }];
const ONE_BLOCK = { ranges: [{ endBlock: 1n }] };

/** Writes a proxy's configuration, and returns its command. The proxy also serves `directory` at `/archive/`. */
type Configure = (directory: string, port: number, upstream: string) => [string, ...string[]];

const configureNginx: Configure = (directory, port, upstream) => {
  const documented = readFileSync(new URL("../../../deploy/fog/nginx.conf", import.meta.url), "utf8")
    .replaceAll(/10\.0\.0\.\d+:\d+/g, upstream)
    .replace("listen 443", `location /archive/ { alias ${directory}/; } listen 127.0.0.1:${port}`)
    .replaceAll("/etc/mobilecoin", directory);
  const paths = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map(
    (name) => `${name}_temp_path ${name};`,
  );
  // nginx retires a connection after 1,000 requests by default. A smaller number shortens the test.
  writeFileSync(
    join(directory, "nginx.conf"),
    `daemon off; master_process off; pid nginx.pid; error_log stderr crit; events {}
     http { access_log off; keepalive_requests 10; ${paths.join(" ")}\n${documented} }`,
  );
  return ["nginx", "-p", directory, "-c", "nginx.conf"];
};

const configureCaddy: Configure = (directory, port, upstream) => {
  const local = `bind 127.0.0.1
    tls server.pem server.key
    handle_path /archive/* {
      file_server
    }`;
  const site = formatCaddyfile(`localhost:${port}`, upstream).replace("{", `{\n${local}`);
  writeFileSync(
    join(directory, "Caddyfile"),
    `{\nadmin off\nauto_https off\nlog {\nlevel FATAL\n}\n}\n${site}\n`,
  );
  return ["caddy", "run", "--config", "Caddyfile"];
};

for (const [name, configure] of [
  ["nginx", configureNginx],
  ["Caddy", configureCaddy],
] as const) {
  describe.skipIf(listMissing([name]).length > 0)(`through ${name}`, () => {
    const resources = new AsyncDisposableStack();
    let port: number;

    const connect = (to = port) =>
      createClient(
        FogBlockAPI,
        resources.use(httpTransport(new ServiceUri("fogLedger", `fog-ledger://localhost:${to}/`))),
      );

    async function download(): Promise<Buffer> {
      const parts = await openOverHttp(new URL(`https://localhost:${port}/archive/merged.pb`));
      return Buffer.concat(await Array.fromAsync(parts ?? []));
    }

    beforeAll(async () => {
      const directory = mkdtempSync(join(tmpdir(), "tls-proxy-"));
      resources.defer(() => rmSync(directory, { recursive: true }));
      const { cert, key } = selfSigned("localhost");
      writeFileSync(join(directory, "server.pem"), cert);
      writeFileSync(join(directory, "server.key"), key);
      writeFileSync(join(directory, "merged.pb"), ARCHIVE_FILE);
      resources.adopt(getCACertificates(), setDefaultCACertificates);
      setDefaultCACertificates([cert]);

      const ledger = await startServer({
        listen: { host: "127.0.0.1", port: 0 },
        routes: (router) =>
          router.service(FogBlockAPI, {
            getBlocks: ({ ranges }) => ({ numBlocks: 1n, blocks: ranges.length === 0 ? [] : LARGE_BLOCKS }),
          }),
      });
      resources.defer(() => ledger.close({ graceMs: 0 }));

      port = (await freePorts(1))[0]!;
      const [program, ...args] = configure(directory, port, ledger.uri.address);
      const env = { PATH: process.env.PATH, HOME: directory };
      const proxy = spawn(program, args, { cwd: directory, env, stdio: "ignore" });
      const exited = once(proxy, "exit");
      resources.defer(async () => {
        proxy.kill("SIGKILL");
        await exited;
      });
      await vi.waitFor(() => connect().getBlocks({}), { timeout: 60_000 });
    });
    afterAll(() => resources.disposeAsync());

    test("no call fails while the proxy retires connections", async () => {
      using link = await startRelay(port, { roundTripMs: 10 });
      const client = connect(link.port);
      const call = async () => {
        for (let i = 0; i < 12; i++) expect((await client.getBlocks({})).numBlocks).toBe(1n);
      };
      await Promise.all(Array.from({ length: 6 }, call));
    });

    test("a call that follows an abandoned one does not use its dead connection", async () => {
      using link = await startRelay(port);
      const client = connect(link.port);
      await client.getBlocks({});
      // The connection returns to the pool in the next turn of the event loop.
      await setImmediate();
      const stalled = new AbortController();
      link.silenceAfter("", 0, () => stalled.abort());
      await expect(client.getBlocks({}, { signal: stalled.signal })).rejects.toThrow();
      expect((await client.getBlocks({})).numBlocks).toBe(1n);
    });

    test("stalled downloads fail no other call", async () => {
      for (let i = 0; i < 3; i++) {
        const url = `https://localhost:${port}/gw/${FogBlockAPI.typeName}/GetBlocks`;
        const stalled = request(url, {
          method: "POST",
          headers: { "content-type": "application/x-protobuf" },
        });
        onTestFinished(() => void stalled.destroy());
        const [response] = await once(stalled.end(Uint8Array.of(0x0a, 2, 0x10, 1)), "response");
        expect(response.on("error", () => {}).statusCode).toBe(200);
      }
      const client = connect();
      const large = client.getBlocks(ONE_BLOCK);
      for (let i = 0; i < 20; i++) expect((await client.getBlocks({})).numBlocks).toBe(1n);
      expect((await large).blocks[0]?.outputs[0]?.eMemo?.data.length).toBe(15 * MIB);
    });

    test("concurrent archive downloads are complete, and have a connection each", async () => {
      const peers = new Set<string>();
      const record = (message: unknown) => {
        const { socket } = message as { socket: TLSSocket };
        peers.add(`${socket.alpnProtocol} ${socket.localPort}`);
      };
      subscribe("undici:client:sendHeaders", record);
      onTestFinished(() => void unsubscribe("undici:client:sendHeaders", record));
      for (const file of await Promise.all([download(), download(), download()]))
        expect(file.equals(ARCHIVE_FILE)).toBe(true);
      expect([...peers].map((peer) => peer.split(" ")[0])).toEqual(Array(3).fill("http/1.1"));
    });
  });
}
