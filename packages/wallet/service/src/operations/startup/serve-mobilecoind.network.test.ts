import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import { createLogger } from "@mobilecoin-ts/service";
import { afterEach, beforeEach, expect, test } from "vitest";
import { Monitors } from "../../api/mobilecoind/monitors.ts";
import { httpRequest } from "../../testing/http-request.ts";
import { ledgerOfStrangers } from "../../testing/test-engine.ts";
import { startLedgerService } from "./start-ledger-service.ts";
import { startWalletService, type WalletService, type WalletServiceOptions } from "./start-wallet-service.ts";

const network = ledgerOfStrangers();
const OPTIONAL = { grpc: true, json: true };
const at = (grpc: number, json: number) => ({
  mobilecoind: { host: "127.0.0.1", port: grpc, kind: "mobilecoind" } as const,
  mobilecoindJson: { port: json },
});

let closing: AsyncDisposableStack;
let directory: string;
let warnings: string[];
let first: WalletService;
/** The ports of the first service. */
let grpc: number;
let json: number;

async function start(name: string, options: Partial<WalletServiceOptions>) {
  const destination = { write: (line: string) => void warnings.push(line) };
  const service = await startWalletService({
    folder: join(directory, name),
    passphrase: "correct horse",
    scryptCostLog2: 4,
    network,
    port: 0,
    noApiKey: true,
    logger: createLogger({ name, level: "warn", destination }),
    optionalApis: OPTIONAL,
    ...options,
  });
  return closing.use(service);
}

async function addMonitor({ engine }: WalletService): Promise<void> {
  const range = { firstSubaddress: 0n, numSubaddresses: 1n, firstBlock: 0n };
  await (await Monitors.load(engine)).add(AccountKey.random(), range, "");
}

beforeEach(async () => {
  closing = new AsyncDisposableStack();
  directory = closing.adopt(mkdtempSync(join(tmpdir(), "ports-")), (path) =>
    rmSync(path, { recursive: true }),
  );
  warnings = [];
  first = await start("first", at(0, 0));
  grpc = first.mobilecoindUri?.port ?? expect.unreachable();
  json = Number(new URL(`${first.mobilecoindJsonUrl}`).port);
});
afterEach(() => closing.disposeAsync());

test("without its gRPC port, a service's gateway still serves its own wallet", async () => {
  await addMonitor(first);
  const second = await start("second", at(grpc, 0));
  expect(second.mobilecoindUri).toBeUndefined();
  expect(warnings).toEqual([expect.stringContaining("mobilecoind's gRPC API")]);
  const countMonitors = async ({ mobilecoindJsonUrl: url }: WalletService) =>
    JSON.parse((await httpRequest(`${url}/monitors`)).text).monitor_ids.length;
  expect([await countMonitors(first), await countMonitors(second)]).toEqual([1, 0]);
});

test("without its JSON port, a service still serves gRPC", async () => {
  const second = await start("second", at(0, json));
  expect([second.mobilecoindUri?.host, second.mobilecoindJsonUrl]).toEqual(["127.0.0.1", undefined]);
  expect(warnings).toEqual([expect.stringContaining("mobilecoind's JSON API")]);
});

test("a ledger-only service runs without both ports", async () => {
  await using second = await startLedgerService({
    network,
    port: 0,
    ...at(grpc, json),
    optionalApis: OPTIONAL,
  });
  expect([second.mobilecoindUri, second.mobilecoindJsonUrl]).toEqual([undefined, undefined]);
});

test.for(["grpc", "json"])("a required %s port that is in use fails the start", async (api) => {
  const optionalApis = { ...OPTIONAL, [api]: false };
  await expect(start("second", { ...at(grpc, json), optionalApis })).rejects.toThrow(
    `cannot listen on 127.0.0.1:${api === "grpc" ? grpc : json}`,
  );
});

test("an error other than a port in use fails the start", async () => {
  const mobilecoindJson = { port: 65_536 };
  await expect(start("second", { mobilecoindJson })).rejects.toThrow("65536");
});

test.for(["grpc", "json"])(
  "a standby needs the %s port if a monitor was added while it waited",
  async (api) => {
    const active = await start("second", {});
    const standby = start("second", { ...(api === "grpc" ? at(grpc, 0) : at(0, json)), standby: {} });
    const rejected = expect(standby).rejects.toThrow("this wallet has mobilecoind monitors");
    await addMonitor(active);
    await active.close();
    await rejected;
  },
);

test("a standby takes over the ports of the service that it replaces", async () => {
  const standby = start("first", { ...at(grpc, json), standby: {} });
  await first.close();
  expect(await standby).toMatchObject({
    mobilecoindUri: { port: grpc },
    mobilecoindJsonUrl: first.mobilecoindJsonUrl,
  });
});
