import { hexToBytes } from "@mobilecoin-ts/crypto";
import { expect, test } from "vitest";
import { formatReport, type Impairment } from "../health/health-report.ts";
import { HeldKeys } from "./held-keys.ts";

const KEY = "01".repeat(32);
const NEXT = "02".repeat(32);
const REPORT = {
  fogReportId: "",
  ingressPublicKey: hexToBytes(KEY),
  evidence: new Uint8Array(0),
  publicKeyExpiry: 100n,
};

const formatKey = (key: string, isHeld: boolean) =>
  `fog_ingest_key_held{ingress_key="${key}",server="a"} ${Number(isHeld)}\n`;
const formatHost = (impairment: Impairment, keys: string) =>
  formatReport({ impairment, serving: true }) + keys;

/** Returns keys that have observed a host with `KEY`, and the host, whose metrics a test can change. */
async function holdKey() {
  const host: { metrics: string | undefined; reads: number } = { metrics: formatKey(KEY, true), reads: 0 };
  const keys = new HeldKeys(async () => {
    host.reads++;
    return host.metrics;
  });
  await keys.refresh();
  return { keys, host };
}

test("a held key's report is served until it expires, without reading the metrics again", async () => {
  const { keys, host } = await holdKey();
  expect(await keys.canServe(REPORT, 99n)).toBe(true);
  expect(await keys.canServe(REPORT, 100n)).toBe(false);
  expect(host.reads).toBe(1);
});

test("during a rotation, one of the host's servers must hold the key", async () => {
  const keys = new HeldKeys(async () => formatKey(KEY, true) + formatKey(KEY, false) + formatKey(NEXT, true));
  expect(await keys.canServe(REPORT, 0n)).toBe(true);
});

test("a host serves the report as soon as it responds after a stall, and concurrent requests share one read", async () => {
  const { keys, host } = await holdKey();
  host.metrics = undefined;
  await keys.refresh();
  host.metrics = formatKey(KEY, true);
  expect(await Promise.all([keys.canServe(REPORT, 0n), keys.canServe(REPORT, 0n)])).toEqual([true, true]);
  expect(host.reads).toBe(3);
});

test.for([
  ["has not copied the key", formatKey(KEY, false) + formatKey(NEXT, true)],
  ["knows that the key is lost or finished", formatKey(NEXT, true)],
  ["has only another metric for the key", `fog_ingest_can_take_over{ingress_key="${KEY}"} 1\n`],
  ["runs no ingest server", ""],
  ["returns no metrics", undefined],
])("a host that %s serves nothing", async ([, metrics]) => {
  const { keys, host } = await holdKey();
  host.metrics = metrics;
  await keys.refresh();
  expect(await keys.canServe(REPORT, 0n)).toBe(false);
});

test("a key that a working host no longer lists stays dropped until the database returns", async () => {
  const { keys } = await holdKey();
  keys.observeOther(formatHost("none", formatKey(NEXT, true)));
  keys.observeOther(undefined);
  await keys.refresh();
  expect(await keys.canServe(REPORT, 0n)).toBe(false);
  keys.observeDatabase();
  expect(await keys.canServe(REPORT, 0n)).toBe(true);
});

test.for([
  ["is silent", undefined],
  ["has lost the database too", formatHost("database", formatKey(NEXT, true))],
  ["lists the key without holding it", formatHost("none", formatKey(KEY, false))],
])("the report is still served if another host %s", async ([, metrics]) => {
  const { keys } = await holdKey();
  keys.observeOther(metrics);
  expect(await keys.canServe(REPORT, 0n)).toBe(true);
});
