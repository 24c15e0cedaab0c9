import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { LedgerStore } from "./ledger-store.ts";
import { copyOriginLedger } from "./origin-ledger.ts";
import { oldLedgerChain, writeOldLedger } from "./testing/old-ledger.ts";
import { verifyLedger } from "./verify/verify-ledger.ts";

let directory: string;
const at = (name: string) => join(directory, name);

beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), "convert-ledger-"));
  writeOldLedger(at("reference"));
});
afterAll(() => rmSync(directory, { recursive: true, force: true }));

test("rejects a ledger written by the reference and suggests the conversion command", () => {
  const advice = `mobilecoin ledger convert ${at("reference")} ${at("reference")}-converted`;
  expect(() => LedgerStore.open(at("reference"))).toThrow(advice);
});

test("converts the whole ledger without modifying the source", async () => {
  const before = readFileSync(at("reference/data.mdb"));
  expect(await copyOriginLedger(at("mine"), at("reference"))).toBe(true);
  expect(readdirSync(at("reference"))).toEqual(["data.mdb"]);
  expect(readFileSync(at("reference/data.mdb")).equals(before)).toBe(true);

  const chain = oldLedgerChain();
  await using store = LedgerStore.open(at("mine"));
  expect(chain.map(({ block }) => store.blockData(block.index))).toEqual(chain);
  expect(await verifyLedger(store)).toMatchObject({ blocks: chain.length });
  expect(store.keyImageBlockIndex(chain.at(-1)!.contents.keyImages[139]!)).toBe(2n);
});

test("copies nothing from a corrupt ledger", async () => {
  const whole = readFileSync(at("reference/data.mdb"));
  for (const [name, content] of [
    ["truncated", whole.subarray(0, whole.length / 2)],
    ["missing its last pages", whole.subarray(0, whole.length - 4096)],
    ["partly zeroed", Buffer.from(whole).fill(0, 40_960, 57_344)],
  ] as const) {
    writeOldLedger(at(name));
    writeFileSync(join(at(name), "data.mdb"), content);
    await expect(copyOriginLedger(at("none"), at(name)), name).rejects.toMatchObject({ code: "Corrupt" });
    expect(existsSync(at("none/data.mdb"))).toBe(false);
    expect(existsSync(at("none/unfinished")), name).toBe(false);
  }
  expect(await copyOriginLedger(at("none"), at("reference"))).toBe(true);
});
