import { bytesToHex } from "@mobilecoin-ts/crypto";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { memoryStore } from "../store/memory-store.ts";
import { SealedStore } from "../store/sealed-store.ts";
import { MemberRecords } from "./member-records.ts";
import type { ReadMessage } from "./model.ts";

const identity = { domain: "example.org", user: "alice" };

let records: SealedStore;

beforeEach(() => {
  records = new SealedStore({ store: memoryStore(), secret: new Uint8Array(32) });
});
afterEach(() => vi.restoreAllMocks());

function address(code: string, time: number) {
  const from = { code, hash: code, isOwn: false, isOwnAccount: false };
  return { kind: "address", author: "bob", from, isSigned: true, time } as const;
}

function withdrawal(name: string, time: number) {
  return { ...address("x", time), kind: "withdraw", name } as const;
}

/** Reads messages as a new process, and returns Bob's latest address. */
async function read(...messages: ReadMessage[]) {
  await new MemberRecords(records).add(identity, messages);
  return (await new MemberRecords(records).find(identity, "bob")).address;
}

test.each([
  { order: [address("x", 1), address("y", 3), address("x", 2)], latest: { code: "y", time: 3 } },
  { order: [address("x", 1), address("y", 2), address("x", 3)], latest: { code: "x", time: 3 } },
  { order: [address("x", 3), address("x", 1), address("y", 2)], latest: { code: "x", time: 3 } },
  { order: [address("x", 1), address("y", 1)], latest: { code: "y", time: 1 } },
])("the latest address wins in any order: $latest", async ({ order, latest }) => {
  expect(await read(...order)).toEqual(latest);
  records = new SealedStore({ store: memoryStore(), secret: new Uint8Array(32) });
  expect(await read(...order.toReversed())).toEqual(latest);
});

test("a repeated address or withdrawal keeps its latest time", async () => {
  expect(await read(address("x", 1), address("x", 3), address("y", 2))).toEqual({ code: "x", time: 3 });
  await read(withdrawal("a", 1), withdrawal("a", 4), withdrawal("a", 2), withdrawal("b", 3));
  expect(await new MemberRecords(records).find(identity, "bob")).toMatchObject({ withdrawn: ["a", "b"] });
});

test("a record is bounded, belongs to one identity, and is written only if it changes", async () => {
  const messages = Array.from({ length: 300 }, (_, i) => [
    address(`a${i}`, i),
    withdrawal(`r${i}`, i),
  ]).flat();
  await read(...messages);
  const update = vi.spyOn(records, "update");
  await read(...messages.toReversed());
  expect(update).not.toHaveBeenCalled();

  const members = new MemberRecords(records);
  const { withdrawn } = await members.find(identity, "bob");
  expect([withdrawn.length, withdrawn[0], withdrawn.at(-1)]).toEqual([256, "r299", "r44"]);
  expect(await members.find({ ...identity, domain: "other" }, "bob")).toMatchObject({ withdrawn: [] });
});

test("the stored format is stable", async () => {
  await read(address("x", 1), address("y", 2), withdrawal("r", 3));
  const stored = await records.get("chat member", '["example.org","alice","bob"]');
  expect(bytesToHex(stored!)).toBe("0a050a0179100212050a017810011a050a01721003");
});
