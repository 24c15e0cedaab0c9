import { memoryStore } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { decodeChanges, encodeChanges, parseRow } from "../database/change.ts";
import { nameChanges } from "../database/database-copy.ts";
import { KEYRING_NAME } from "../keyring.ts";
import { digestEngineStore, readEngineStore } from "./engine-store.ts";

test("invoices that expire in milliseconds get sequence numbers that a database can return, in the same order", async () => {
  const store = memoryStore();
  const expiries = [1_800_000_000, 1_800_000_000_000, 1_800_000_001_000, 1_800_000_000_000_000];
  const put = expiries.map((time) =>
    parseRow({ key: String(time), account: "", seq: time * 1e6, data: new Uint8Array(1) }),
  );
  await store.update(KEYRING_NAME, () => new Uint8Array(1));
  await store.update(nameChanges(0), () => encodeChanges([{ table: "invoices", put }]));

  const records = await Array.fromAsync(readEngineStore(store, await digestEngineStore(store)));
  const changes = records
    .filter(({ name }) => name === nameChanges(0))
    .flatMap(({ bytes }) => decodeChanges(bytes));
  const expected = [1.8e15, 8_001_800_000_000_000, 8_001_800_000_001_000, Number.MAX_SAFE_INTEGER];
  expect(changes).toEqual([{ table: "invoices", put: put.map((row, i) => ({ ...row, seq: expected[i] })) }]);
});
