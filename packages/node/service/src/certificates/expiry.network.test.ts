import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect, createServer } from "node:tls";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { afterAll, afterEach, expect, test, vi } from "vitest";
import { tlsClientOptions } from "../client/tls-client-options.ts";
import { silentLogger } from "../logger.ts";
import { MetricsRegistry } from "../metrics.ts";
import { watchResources } from "../resources/watch-resources.ts";
import { TlsFileWatcher } from "../server/tls-files.ts";
import { selfSigned } from "../testing/self-signed.ts";
import { trackCertificateFile, trackExpiry, trackExtraAuthorities } from "./expiry.ts";

const directory = mkdtempSync(join(tmpdir(), "expiry-"));
const metrics = new MetricsRegistry({ processMetrics: true });
afterAll(() => rmSync(directory, { recursive: true }));
afterEach(() => void vi.useRealTimers().unstubAllEnvs());

/** Writes a file with a key and one certificate for each expiry year, and returns its path. */
function issue(name: string, ...years: number[]): string {
  const issued = years.map((year) => selfSigned("node.test", 1, year));
  const path = join(directory, name);
  writeFileSync(path, ["# comment\n", ...issued.map(({ cert }) => cert), issued[0]!.key].join(""));
  return path;
}

async function readYear(kind: string, path: string): Promise<number | undefined> {
  const series = `certificate_expiry_timestamp_seconds{kind="${kind}",source=${JSON.stringify(path)}} `;
  const rest = (await metrics.text()).split(series)[1];
  return rest === undefined ? undefined : new Date(Number.parseFloat(rest) * 1000).getUTCFullYear();
}

test("reports the chain that a listener uses, and does not replace it with an expired one", async () => {
  const path = issue("server.pem", 2047, 2046);
  const watcher = new TlsFileWatcher({ chainFile: path, keyFile: path }, () => {}, silentLogger);
  for (const [written, reported] of [
    [2021, 2046],
    [2048, 2048],
  ] as const) {
    issue("server.pem", written);
    process.listeners("SIGHUP").at(-1)!("SIGHUP");
    expect(await readYear("tls_server", path)).toBe(reported);
  }
  watcher.close();
  expect(await readYear("tls_server", path)).toBeUndefined();
});

test("reports a loaded CA even after its file is replaced", async () => {
  const uri = new ServiceUri("consensusClient", "mc://node.test/");
  for (const year of [2045, 2048]) tlsClientOptions(uri, issue("ca.pem", year));
  expect(await readYear("ca", join(directory, "ca.pem"))).toBe(2045);
  vi.stubEnv("NODE_EXTRA_CA_CERTS", issue("extra.pem", 2044));
  trackExtraAuthorities();
  expect(await readYear("ca", issue("extra.pem", 2048))).toBe(2044);
});

test("reports only the CAs in a bundle that verify connections", async () => {
  const issued = [2021, 2045, 2048].map((year) => selfSigned(`${year}.test`, 1, year));
  const path = join(directory, "bundle.pem");
  writeFileSync(path, issued.map(({ cert }) => cert).join(""));
  const options = tlsClientOptions(new ServiceUri("consensusClient", "mc://2045.test/"), path);
  expect(await readYear("ca", path)).toBe(2048);

  await using server = createServer(issued[1]!, (socket) => socket.end()).listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(connect({ ...options, host: "127.0.0.1", port, servername: "2045.test" }).resume(), "close");
  expect(await readYear("ca", path)).toBe(2045);
});

test("follows a file that every connection reads again", async () => {
  const path = issue("client.pem", 2045);
  trackCertificateFile("tls_client", path);
  expect(await readYear("tls_client", issue("client.pem", 2048))).toBe(2048);
  rmSync(path);
  expect(await readYear("tls_client", path)).toBeUndefined();
});

test("logs expired certificates once a minute", () => {
  vi.useFakeTimers();
  using errors = vi.spyOn(silentLogger, "error");
  const expiresAt = Date.now() + 90_000;
  using _tracking = trackExpiry("ca", () => ({ "old.pem": expiresAt }));
  using _watch = watchResources({ paths: [], logger: silentLogger });
  vi.advanceTimersByTime(180_000);
  expect(JSON.stringify(errors.mock.calls).match(/old\.pem/g)).toHaveLength(2);
});
