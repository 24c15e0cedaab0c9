import { DocumentError, type Shape } from "@mobilecoin-ts/documents";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { disclosuresShape } from "../../session/disclosures.ts";
import { intentsShape } from "../../session/payments/spend-intents.ts";
import { archiveShape } from "../../session/resync.ts";
import { settingsShape } from "../../session/settings.ts";
import { memoryVault } from "../../session/testing/memory-vault.ts";
import { accountRecordShape } from "./account-record.ts";
import { contactsSchema } from "./contact-records.ts";
import { dismissedScansShape } from "./dismissed-scans.ts";
import { giftRecordsShape } from "./gift-records.ts";
import { networkRecordShape } from "./network-record.ts";
import { notesShape } from "./note-records.ts";
import { requestsShape } from "./request-records.ts";
import { type RecordKind, type RecordType, VaultRecord } from "./vault-record.ts";

const RUNS = { seed: 27, numRuns: 150 };
const U64_MAX = 2n ** 64n - 1n;

/** The field types whose TypeScript type allows more values than a record does. */
interface Fields {
  readonly u64: fc.Arbitrary<bigint>;
  readonly u32: fc.Arbitrary<number>;
  readonly time: fc.Arbitrary<Date>;
}

const VALID: Fields = {
  u64: fc.bigInt(0n, U64_MAX),
  u32: fc.integer({ min: 0, max: 2 ** 32 - 1 }),
  time: fc.date({ min: new Date(0), noInvalidDate: true }),
};

const sometimes = <T>(usual: fc.Arbitrary<T>, rare: fc.Arbitrary<T>) =>
  fc.oneof({ arbitrary: usual, weight: 5 }, { arbitrary: rare, weight: 1 });

const ANY: Fields = {
  u64: sometimes(VALID.u64, fc.bigInt(-U64_MAX, 4n * U64_MAX)),
  u32: sometimes(VALID.u32, fc.constantFrom(-1, 0.5, 2 ** 32, 1e21, Number.NaN, Number.POSITIVE_INFINITY)),
  time: sometimes(VALID.time, fc.oneof(fc.date(), fc.constant(new Date(Number.NaN)))),
};

/** Strings with control characters, JSON syntax, and halves of an emoji. */
const text = fc.string({
  unit: fc.oneof(
    fc.string({ unit: "binary", maxLength: 1 }),
    fc.constantFrom("\ud83c", "\udf81", '"', "\\", "\0"),
  ),
});
const bytes = fc.uint8Array();
const bool = fc.boolean();
const list = <T>(item: fc.Arbitrary<T>) => fc.array(item, { maxLength: 3 });
const optional = <T>(value: fc.Arbitrary<T>) => fc.option(value, { nil: undefined });
const map = <T>(value: fc.Arbitrary<T>) => list(fc.tuple(text, value)).map((entries) => new Map(entries));

function testRecord<T>(
  kind: RecordKind,
  shape: Shape<T>,
  generate: (fields: Fields) => fc.Arbitrary<NoInfer<T>>,
) {
  /** Saves `first`, tries to save `second`, and returns the value that a new tab reads. */
  const save = async (first: T, second: T) => {
    const vault = memoryVault();
    const record = await VaultRecord.open(vault, kind, shape, first);
    await record.change(() => first);
    const before = await vault.read(kind);
    const error = await record.change(() => second).catch((failure: unknown) => failure);
    const reopened = (await VaultRecord.open(vault, kind, shape, first)).value.value;
    expect(record.value.value).toEqual(reopened);
    return { error, reopened, isUnchanged: before === (await vault.read(kind)) };
  };
  return () => {
    test("stores every valid value", () =>
      fc.assert(
        fc.property(generate(VALID), generate(VALID), async (first, second) => {
          const { error, reopened } = await save(first, second);
          expect([error, reopened]).toEqual([undefined, second]);
        }),
        RUNS,
      ));

    test("stores any other value exactly, or rejects it and changes nothing", () =>
      fc.assert(
        fc.property(generate(VALID), generate(ANY), async (first, second) => {
          const { error, reopened, isUnchanged } = await save(first, second);
          expect(reopened).toEqual(error === undefined ? second : first);
          if (error === undefined) return;
          expect(error instanceof DocumentError || error instanceof RangeError).toBe(true);
          expect(isUnchanged).toBe(true);
        }),
        RUNS,
      ));
  };
}

const disclosures = ({ time, u32 }: Fields) =>
  list(fc.record({ at: time, action: fc.constantFrom("sync", "pay", "takeOffer"), who: text, times: u32 }));

const RECORDS: Readonly<Record<RecordType, () => void>> = {
  settings: testRecord("settings", settingsShape, ({ u32, u64 }) =>
    fc.record({
      lockAfterMinutes: u32,
      passwordThreshold: optional(u64),
      hidesBalances: bool,
      rates: optional(fc.record({ url: text, path: list(text), currency: text })),
    }),
  ),
  people: testRecord("people", contactsSchema, () =>
    list(fc.record({ id: text, name: text, code: text, addressHash: text, isVerified: bool, note: text })),
  ),
  notes: testRecord("notes", notesShape, () => map(text)),
  disclosures: testRecord("disclosures", disclosuresShape, disclosures),
  "offer-disclosures": testRecord("offer-disclosures", disclosuresShape, disclosures),
  "dismissed recovery scans": testRecord("dismissed recovery scans", dismissedScansShape, () => list(text)),
  gifts: testRecord("gifts test", giftRecordsShape, ({ u64, time }) =>
    list(
      fc.record({
        id: text,
        value: u64,
        tokenId: u64,
        note: text,
        remindAt: optional(time),
        createdAt: time,
        code: optional(text),
      }),
    ),
  ),
  requests: testRecord("requests test", requestsShape, ({ u64, time }) =>
    list(fc.record({ id: u64, code: text, amount: optional(u64), tokenId: u64, note: text, at: time })),
  ),
  intents: testRecord("intents test", intentsShape, ({ u64, time }) =>
    list(
      fc.record({
        id: text,
        purpose: fc.constantFrom("pay", "fundGift", "swap"),
        tokenId: u64,
        amount: optional(u64),
        to: optional(text),
        paymentId: optional(text),
        createdAt: time,
      }),
    ),
  ),
  archive: testRecord("archive test", archiveShape, ({ u64, time }) =>
    list(fc.record({ id: text, createdAt: time, amount: u64, tokenId: u64, to: list(text) })),
  ),
  network: testRecord("network test", networkRecordShape, ({ u64 }) =>
    fc.record({
      file: optional(text),
      provider: optional(text),
      vault: list(text),
      accounts: map(fc.record({ provider: text, changes: u64 })),
    }),
  ),
  tracking: testRecord("tracking test", accountRecordShape, ({ u64 }) => {
    const amount = fc.record({ value: u64, tokenId: u64 });
    const terms = fc.record({
      gives: amount,
      wants: amount,
      tombstoneBlock: optional(u64),
      partial: optional(fc.record({ minFill: u64, maxFill: u64 })),
    });
    return fc.record({
      alertsFrom: optional(u64),
      warned: list(u64),
      checked: optional(fc.record({ blockCount: u64, coverage: text })),
      journal: optional(fc.record({ cursor: u64, id: text, ids: list(text) })),
      recognized: list(text),
      vault: list(text),
      dismissed: list(text),
      canceled: list(text),
      offers: list(
        fc.record({ terms, bytes: optional(bytes), fromBlock: optional(u64), untilBlock: optional(u64) }),
      ),
      hasTakenOffers: bool,
      swaps: list(
        fc.record({ id: text, blockIndex: u64, amount, proceeds: amount, outputKeys: list(bytes) }),
      ),
      resyncCount: optional(u64),
    });
  }),
};

for (const [type, defineTests] of Object.entries(RECORDS)) describe(type, defineTests);
