import { generateKeyPairSync, X509Certificate } from "node:crypto";
import { mkdtempSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { createClient } from "@connectrpc/connect";
import { createDevelopmentRoot, distinguishedName, newSerial } from "@mobilecoin-ts/attestation";
import { grpcTransport, MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { Health, HealthCheckResponse_ServingStatus as Status } from "@mobilecoin-ts/wire/gen/health_pb";
import { ReportAPI } from "@mobilecoin-ts/wire/gen/report_pb";
import { expect, onTestFinished, test, vi } from "vitest";
import { watchOptionalSigner } from "./current-signer.ts";
import { startReportServer } from "./start-report-server.ts";

const day = (index: number) => new Date(Date.UTC(2030, 0, 1 + index));
const root = await createDevelopmentRoot({ now: day(0) });

function issue(from: number, until: number, authority = root) {
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  const leaf = authority.issue({
    serial: newSerial((length) => new Uint8Array(length).fill(until)),
    subject: distinguishedName("reports"),
    publicKey: publicKey.export({ type: "spki", format: "der" }).subarray(-32),
    notBefore: day(from),
    notAfter: day(until),
  });
  return {
    chain: [leaf, authority.root.der].map((der) => new X509Certificate(der).toString()).join(""),
    key: privateKey.export({ type: "pkcs8", format: "pem" }).toString(),
  };
}

/** Runs the file polls without delay until the condition holds. */
async function pollUntil(condition: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await condition())) {
    vi.advanceTimersByTime(250);
    await sleep(2);
  }
}

/** Starts a server whose certificate expires on day 10, with the file layout of a Kubernetes Secret volume. */
async function start() {
  vi.useFakeTimers({ toFake: ["Date", "setInterval", "clearInterval"], now: day(1) });
  const logs = [vi.spyOn(silentLogger, "warn"), vi.spyOn(silentLogger, "error")];
  const directory = mkdtempSync(join(tmpdir(), "report-"));
  const swap = (files: ReturnType<typeof issue>) => {
    const version = mkdtempSync(join(directory, "..version"));
    for (const [name, text] of Object.entries(files)) writeFileSync(join(version, name), text);
    symlinkSync(version, join(directory, "..next"));
    renameSync(join(directory, "..next"), join(directory, "..data"));
  };
  swap(issue(0, 10));
  for (const name of ["chain", "key"]) symlinkSync(join("..data", name), join(directory, name));
  const signer = { chainFile: join(directory, "chain"), keyFile: join(directory, "key") };
  const listen = new ServiceUri("fogReport", "insecure-fog://127.0.0.1:0/");
  const server = await startReportServer({
    listen,
    database: { reports: async () => [] },
    signer,
    logger: silentLogger,
  });
  const transport = grpcTransport(server.uri);
  onTestFinished(async () => {
    transport.close();
    await server.close();
    vi.useRealTimers().restoreAllMocks();
    rmSync(directory, { recursive: true });
  });
  return {
    ...signer,
    swap,
    hasLogged: (text: string) => JSON.stringify(logs.map(({ mock }) => mock.calls)).includes(text),
    checkHealth: async () => (await createClient(Health, transport).check({})).status,
    async servesUntil(index: number) {
      const { chain } = await createClient(ReportAPI, transport).getReports({});
      return new X509Certificate(chain[0]!).validToDate.getTime() === day(index).getTime();
    },
  };
}

test("reports an expired chain, and recovers after a symlink swap", async () => {
  const { swap, hasLogged, checkHealth, servesUntil, chainFile } = await start();
  vi.setSystemTime(day(11));
  expect(await checkHealth()).toBe(Status.NOT_SERVING);
  expect(hasLogged("chain has expired")).toBe(true);
  swap(issue(0, 20));
  await pollUntil(() => servesUntil(20));
  expect(await checkHealth()).toBe(Status.SERVING);
  expect(await new MetricsRegistry({ processMetrics: true }).text()).toContain(
    `{kind="report_chain",source="${chainFile}"} ${day(20).getTime() / 1000}`,
  );
});

test("keeps the current chain until a half-written renewal is complete", async () => {
  const { hasLogged, servesUntil, chainFile, keyFile } = await start();
  const { chain, key } = issue(0, 20);
  for (const [text, reason] of [
    ["", "cannot parse"],
    [chain.slice(0, -100), "not a self-signed root"],
    [chain, "does not match"],
  ] as const) {
    writeFileSync(chainFile, text);
    await pollUntil(() => hasLogged(reason));
    expect(await servesUntil(10)).toBe(true);
  }
  writeFileSync(keyFile, key);
  await pollUntil(() => servesUntil(20));
});

test("loads a postdated renewal once it becomes valid", async () => {
  const { swap, hasLogged, servesUntil } = await start();
  swap(issue(5, 20));
  await pollUntil(() => hasLogged("reload failed"));
  expect(await servesUntil(10)).toBe(true);
  vi.setSystemTime(day(6));
  await pollUntil(() => servesUntil(20));
});

test("rejects a renewal under a root that addresses do not endorse", async () => {
  const { swap, hasLogged, servesUntil } = await start();
  swap(issue(0, 20, await createDevelopmentRoot({ now: day(0) })));
  await pollUntil(() => hasLogged("different root key"));
  expect(await servesUntil(10)).toBe(true);
});

test("an optional signer starts without valid files, and follows them once they are valid", async () => {
  vi.useFakeTimers({ toFake: ["Date", "setInterval", "clearInterval"], now: day(1) });
  const warn = vi.spyOn(silentLogger, "warn");
  const directory = mkdtempSync(join(tmpdir(), "report-"));
  onTestFinished(() => {
    vi.useRealTimers().restoreAllMocks();
    rmSync(directory, { recursive: true });
  });
  const files = { chainFile: join(directory, "chain"), keyFile: join(directory, "key") };
  using watcher = watchOptionalSigner(files, silentLogger);
  await pollUntil(() => warn.mock.calls.length > 0);
  expect(watcher.material).toBeUndefined();

  for (const { chain, key } of [issue(0, 10), issue(0, 20)]) {
    const previous = watcher.material;
    writeFileSync(files.chainFile, chain);
    writeFileSync(files.keyFile, key);
    await pollUntil(() => watcher.material !== previous);
    expect(watcher.material?.chain[0]).toEqual(new Uint8Array(new X509Certificate(chain).raw));
  }
});
