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

function holdKey(): HeldKeys {
  const keys = new HeldKeys();
  keys.observeOwn(formatKey(KEY, true));
  return keys;
}

test("a held key's report is served until it expires", () => {
  expect([99n, 100n].map((blockCount) => holdKey().canServe(REPORT, blockCount))).toEqual([true, false]);
});

test("during a rotation, one of the host's servers must hold the key", () => {
  const keys = new HeldKeys();
  keys.observeOwn(formatKey(KEY, true) + formatKey(KEY, false) + formatKey(NEXT, true));
  expect(keys.canServe(REPORT, 0n)).toBe(true);
});

test.for([
  ["has not copied the key", formatKey(KEY, false) + formatKey(NEXT, true)],
  ["knows that the key is lost or finished", formatKey(NEXT, true)],
  ["has only another metric for the key", `fog_ingest_can_take_over{ingress_key="${KEY}"} 1\n`],
  ["runs no ingest server", ""],
  ["returns no metrics", undefined],
])("a host that %s serves nothing", ([, metrics]) => {
  const keys = holdKey();
  keys.observeOwn(metrics);
  expect(keys.canServe(REPORT, 0n)).toBe(false);
});

test("a key that a working host no longer lists stays dropped until the database returns", () => {
  const keys = holdKey();
  keys.observeOther(formatHost("none", formatKey(NEXT, true)));
  keys.observeOther(undefined);
  keys.observeOwn(formatKey(KEY, true));
  expect(keys.canServe(REPORT, 0n)).toBe(false);
  keys.observeDatabase();
  expect(keys.canServe(REPORT, 0n)).toBe(true);
});

test.for([
  ["is silent", undefined],
  ["has lost the database too", formatHost("database", formatKey(NEXT, true))],
  ["lists the key without holding it", formatHost("none", formatKey(KEY, false))],
])("the report is still served if another host %s", ([, metrics]) => {
  const keys = holdKey();
  keys.observeOther(metrics);
  expect(keys.canServe(REPORT, 0n)).toBe(true);
});
