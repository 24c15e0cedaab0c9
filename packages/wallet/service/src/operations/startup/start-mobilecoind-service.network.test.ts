import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { Code, createClient } from "@connectrpc/connect";
import { grpcTransport } from "@mobilecoin-ts/service";
import { MobilecoindAPI } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { ApiKeyOptions } from "../../guard/startup-key.ts";
import { ledgerOfStrangers } from "../../testing/test-engine.ts";
import { startMobilecoindService } from "./start-mobilecoind-service.ts";

const network = ledgerOfStrangers();
const listen = { host: "127.0.0.1", port: 0, kind: "mobilecoind" } as const;
let directory: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "mobilecoind-"));
});
afterEach(() => rmSync(directory, { recursive: true }));

async function start(keys: ApiKeyOptions = { noApiKey: true }) {
  const parts = new AsyncDisposableStack();
  const options = { folder: directory, listen, network, chainId: "local", scryptCostLog2: 4 };
  const service = parts.use(await startMobilecoindService({ ...options, ...keys }));
  const client = createClient(MobilecoindAPI, parts.use(grpcTransport(service.uri)));
  return { service, client, [Symbol.asyncDispose]: () => parts.disposeAsync() };
}

test("nothing is created without an API key", async () => {
  await expect(start({})).rejects.toMatchObject({ code: "ApiKeyRequired" });
  expect(readdirSync(directory)).toEqual([]);
});

test.for([false, true])("every call needs the API key (noApiKey: %s)", async (noApiKey) => {
  await using running = await start({ apiKey: "the key", noApiKey });
  const { client } = running;
  const rejection = { code: Code.Unauthenticated };
  await expect(client.setDbPassword({})).rejects.toMatchObject(rejection);
  await expect(client.getMonitorList({}, { headers: { "x-api-key": "another" } })).rejects.toMatchObject(
    rejection,
  );
  expect(await client.getMonitorList({}, { headers: { "x-api-key": "the key" } })).toMatchObject({
    monitorIdList: [],
  });
});

test("a new database is unlocked until it gets a password", async () => {
  const password = new Uint8Array(32).fill(9);
  {
    await using first = await start();
    expect(first.service.isLocked).toBe(false);
    expect(await first.client.getMonitorList({})).toMatchObject({ monitorIdList: [] });
    await first.client.setDbPassword({ password });
  }
  await using second = await start();
  expect(second.service.isLocked).toBe(true);
  await expect(second.client.unlockDb({ password: new Uint8Array(32) })).rejects.toThrow();
  await second.client.unlockDb({ password });
  expect(second.service.isLocked).toBe(false);
});

test("a database of the reference's mobilecoind is migrated exactly once", async () => {
  const fixture = join(import.meta.dirname, "../migration/testing/mobilecoind.mdb.gz");
  writeFileSync(join(directory, "data.mdb"), gunzipSync(readFileSync(fixture)));
  {
    await using before = await start();
    expect(before.service.isLocked).toBe(true);
    await expect(before.client.getMonitorList({})).rejects.toThrow(/locked/);
    await expect(before.client.unlockDb({ password: new Uint8Array(32) })).rejects.toThrow(/password/);
  }
  writeFileSync(join(directory, "taken-over"), "");
  await using after = await start();
  expect(after.service.isLocked).toBe(false);
});
