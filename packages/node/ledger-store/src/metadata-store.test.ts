import { createHash } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { concat } from "@mobilecoin-ts/crypto";
import { blockMetadataCodec } from "@mobilecoin-ts/ledger";
import { afterEach, beforeEach, expect, test } from "vitest";
import { LedgerStore } from "./ledger-store.ts";
import { MetadataStore } from "./metadata-store.ts";
import { integerKey, LedgerTables } from "./tables.ts";
import { createEraChain, writeLedger } from "./testing/era-chain.ts";
import { verifyLedger } from "./verify/verify-ledger.ts";

const chain = createEraChain(6);
const encoded = blockMetadataCodec.encode(chain[2]!.metadata!);
const KEY = integerKey(2n);
let directory: string;
let tables: LedgerTables;
let store: MetadataStore;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "metadata-store-"));
  tables = new LedgerTables(directory, false);
  store = new MetadataStore(tables);
});

afterEach(async () => {
  await tables.close();
  rmSync(directory, { recursive: true });
});

/** Encodes a protobuf field with a two-byte length, which is not canonical below 128 bytes. */
function encodeField(tag: number, ...pieces: readonly Uint8Array[]): Uint8Array {
  const value = concat(...pieces);
  return concat(Uint8Array.of(8 * tag + 2, 0x80 | value.length, value.length >> 7), value);
}

const createPart = (fill: number) => new Uint8Array(100).fill(fill);

function expectRoundTrip(values: readonly Uint8Array[]): void {
  tables.write(() => {
    for (const [i, value] of values.entries()) store.put(integerKey(BigInt(i)), value);
  });
  for (const [i, value] of values.entries())
    expect(Buffer.compare(store.get(integerKey(BigInt(i)))!, value), `value ${i}`).toBe(0);
}

test("a row has the documented layout", () => {
  tables.write(() => store.put(KEY, encodeField(1, encodeField(5, createPart(1)))));
  const digest = createHash("sha256").update(createPart(1)).digest();
  expect(Buffer.from(tables.get("blockMetadata", KEY)!).toString("hex")).toBe(
    `0a060ae7002ae4000a001220${digest.toString("hex")}`,
  );
  expect(tables.get("metadataParts", digest)).toEqual(createPart(1));
});

test("restores reordered, repeated, unknown, truncated and malformed fields byte for byte", () => {
  const fields = [5, 9, 3, 2, 5, 2].map((tag, i) => encodeField(tag, createPart(i)));
  const unusual = concat(encodeField(7), encodeField(1, ...fields), encodeField(1, fields[0]!));
  expectRoundTrip([
    unusual,
    Buffer.concat([KEY, encoded]).subarray(KEY.length),
    ...Array.from(unusual, (_, i) => unusual.subarray(0, i)),
    ...Array.from(unusual, (byte, i) => unusual.with(i, byte ^ 0x81)),
  ]);
});

test("stores a part once even if it has left the cache", () => {
  expectRoundTrip(Array.from({ length: 400 }, (_, i) => encodeField(1, encodeField(3, createPart(i % 200)))));
  expect(tables.entryCount("metadataParts")).toBe(200);
});

test("stores a part again after a rollback", () => {
  const fail = () => {
    store.put(KEY, encoded);
    store.get(KEY);
    throw new Error("stop");
  };
  expect(() => tables.write(fail)).toThrow("stop");
  expect([store.get(KEY), tables.entryCount("metadataParts")]).toEqual([undefined, 0]);
  tables.write(() => store.put(KEY, encoded));
  expect(new MetadataStore(tables).get(KEY)).toEqual(encoded);
});

test("a caller may overwrite the bytes that it has passed or received", () => {
  const value = Buffer.from(encodeField(1, encodeField(3, createPart(250))));
  expectRoundTrip([value]);
  expectRoundTrip([value.fill(251, 10)]);
  store.get(integerKey(0n))!.fill(0);
  expectRoundTrip([value]);
});

test.each([
  ["does not match its digest", "metadataParts", (value: Uint8Array) => value.with(70, ~value[70]!)],
  ["is missing", "blockMetadata", (value: Uint8Array) => value.with(-1, ~value.at(-1)!)],
  ["is malformed", "blockMetadata", (value: Uint8Array) => value.subarray(0, 9)],
] as const)("verification names the block whose metadata %s", async (fault, table, damage) => {
  await tables.close();
  await writeLedger(directory, 2, chain);
  tables = new LedgerTables(directory, false);
  const entries = [...tables.entries(table)];
  tables.write(() => {
    for (const { key, value } of entries) tables.put(table, key, damage(value));
  });
  await using ledger = LedgerStore.open(directory, { readOnly: true });
  await expect(verifyLedger(ledger)).rejects.toMatchObject({
    code: "Corrupt",
    data: { index: 2n },
    message: expect.stringContaining(fault),
  });
});
