import { randomBytes } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { PostgresServer } from "@mobilecoin-ts/service/postgres";
import { expect, test } from "vitest";
import { readSiteSettings, readToken } from "../config/read-settings.ts";
import { exchangeFiles } from "../config/shared-files.ts";
import { listSiteFiles } from "../config/site-files.ts";
import { HostRegistry } from "../keys/host-registry.ts";
import { initTestSite, prepareSite } from "../testing/site-fixture.ts";
import { joinSite } from "./join-site.ts";
import { removeHost } from "./remove-host.ts";

const SERVER = process.env.MOBILECOIN_TEST_POSTGRES ?? "";

test("hosts join with their own ports, and only the first may create a key", async ({ skip }) => {
  skip(SERVER === "", "MOBILECOIN_TEST_POSTGRES is not set");
  await using parts = new AsyncDisposableStack();
  const connect = async (url: string) => parts.use(await new PostgresServer(url).connect());
  const server = await connect(SERVER);
  const name = `fog_join_${randomBytes(6).toString("hex")}`;
  await server.query(`CREATE DATABASE ${name}`);
  parts.defer(async () => void (await server.query(`DROP DATABASE ${name} WITH (FORCE)`)));
  const database = new URL(`/${name}`, SERVER).href;
  const { parent, options, files } = await prepareSite();
  const databaseFile = join(parent, "database.url");
  writeFileSync(databaseFile, `${database}\n`);
  await initTestSite({ ...options, databaseFile });

  const addHost = async (directory: string, flags = {}) => {
    const dir = join(parent, directory);
    await joinSite({ dir, databaseFile, tokenFile: files.token, ...flags });
    const { files: own, listen, admin, peerAddress } = await readSiteSettings(dir);
    expect([own.firstStart, own.rootKey, join(dir, "unknown")].filter(existsSync)).toEqual([]);
    expect(readFileSync(own.wallets)).toEqual(readFileSync(files.wallets));
    return [listen.port, admin.port, peerAddress];
  };
  expect(await addHost("b")).toEqual([8444, 8801, "127.0.0.1:8091"]);
  expect(await addHost("b")).toEqual([8444, 8801, "127.0.0.1:8091"]);
  const first = { peerAddress: "127.0.0.1:8090" };
  expect(await addHost("replacement", first)).toEqual([8443, 8800, first.peerAddress]);

  const recovery = parts.use(RecoveryDatabase.onServer({ url: database, writable: true }));
  const running = { files: { ...exchangeFiles(files, []), unknown: "" }, servers: [], enclave: "id" };
  await new HostRegistry(recovery, readToken(files.token)).write(first.peerAddress, running);
  const sql = await connect(database);
  await sql.query("UPDATE fog_hosts SET seen_at = now() + interval '1 hour'");
  await expect(addHost("c", first)).rejects.toThrow("belongs to a running host");
  expect(await addHost("c")).toEqual([8445, 8802, "127.0.0.1:8092"]);
  await expect(removeHost(options.dir, first.peerAddress)).rejects.toThrow("is this host");
  await expect(removeHost(join(parent, "c"), first.peerAddress)).rejects.toThrow("is running");
  await removeHost(options.dir, "127.0.0.1:8092");
  expect((await recovery.hosts.read()).map(({ address }) => address).sort()).toEqual([
    first.peerAddress,
    "127.0.0.1:8091",
  ]);
  await expect(removeHost(options.dir, "127.0.0.1:8092")).rejects.toThrow("no host is registered");
  const tokenFile = join(parent, "token");
  writeFileSync(tokenFile, "0".repeat(64));
  await expect(addHost("d", { tokenFile })).rejects.toThrow("no Fog host with this token");

  const authority = { reportChain: files.reportChain, reportKey: files.reportKey };
  for (const isNew of [false, true]) {
    const dir = join(parent, `authority-${isNew}`);
    await initTestSite({ ...options, ...authority, database, dir, new: isNew });
    expect(existsSync(listSiteFiles(dir).firstStart)).toBe(isNew);
  }
  await sql.query("UPDATE fog_hosts SET seen_at = now() + interval '1 hour'");

  await recovery.newIngressKey(new Uint8Array(32), 1n);
  const other = { ...options, database, dir: join(parent, "d") };
  await expect(initTestSite(other)).rejects.toThrow("another Fog host is running");
  await sql.query("DELETE FROM fog_hosts");
  await expect(initTestSite(other)).rejects.toThrow("already belongs to a Fog");
  expect(existsSync(other.dir)).toBe(false);
  await initTestSite({ ...other, reportChain: files.reportChain, reportKey: files.reportKey });
  await initTestSite({ ...options, database });
  expect(existsSync(listSiteFiles(other.dir).firstStart)).toBe(false);
  expect(await recovery.hosts.read()).toEqual([]);
});
