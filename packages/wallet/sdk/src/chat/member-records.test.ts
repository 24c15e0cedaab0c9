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

/** Reads messages at a time, as a new process, and returns Bob's latest address. */
async function read(now: number, ...messages: ReadMessage[]) {
  vi.spyOn(Date, "now").mockReturnValue(now);
  await new MemberRecords(records).add(identity, messages);
  return (await new MemberRecords(records).find(identity, "bob")).address;
}

test.each([
  { order: [address("x", 1), address("y", 3), address("x", 2)], latest: { code: "y", time: 3 } },
  { order: [address("x", 1), address("y", 2), address("x", 3)], latest: { code: "x", time: 3 } },
  { order: [address("x", 3), address("x", 1), address("y", 2)], latest: { code: "x", time: 3 } },
  { order: [address("x", 1), address("y", 1)], latest: { code: "y", time: 1 } },
])("the latest address wins in any order: $latest", async ({ order, latest }) => {
  expect(await read(100, ...order)).toEqual(latest);
  records = new SealedStore({ store: memoryStore(), secret: new Uint8Array(32) });
  expect(await read(100, ...order.toReversed())).toEqual(latest);
});

test("a repeated address or withdrawal keeps its latest time", async () => {
  expect(await read(100, address("x", 1), address("x", 3), address("y", 2))).toEqual({ code: "x", time: 3 });
  await read(100, withdrawal("a", 1), withdrawal("a", 4), withdrawal("a", 2), withdrawal("b", 3));
  expect(await new MemberRecords(records).find(identity, "bob")).toMatchObject({ withdrawn: ["a", "b"] });
});

test("this device's clock never makes an older address win", async () => {
  await read(100, address("new", 900));
  expect(await read(1000, address("old", 500))).toMatchObject({ code: "new" });
});

test("an earlier address that first appears long after the latest one is late, until a later message", async () => {
  const findLate = async () => (await new MemberRecords(records).find(identity, "bob")).lateAddress;
  await read(100, address("x", 50));
  await read(600_100, address("loaded", 1));
  await read(600_101, address("loaded", 1));
  expect(await findLate()).toBeUndefined();
  await read(600_101, address("slow", 2), address("loaded", 1), address("x", 50));
  expect(await findLate()).toBe("slow");
  await read(600_102, address("x", 51));
  expect(await findLate()).toBeUndefined();
});

test("a record is bounded, belongs to one identity, and is written only if it changes", async () => {
  const messages = Array.from({ length: 300 }, (_, i) => [
    address(`a${i}`, i),
    withdrawal(`r${i}`, i),
  ]).flat();
  await read(1000, ...messages);
  const update = vi.spyOn(records, "update");
  await read(2000, ...messages.toReversed());
  expect(update).not.toHaveBeenCalled();

  const members = new MemberRecords(records);
  const { withdrawn } = await members.find(identity, "bob");
  expect([withdrawn.length, withdrawn[0], withdrawn.at(-1)]).toEqual([256, "r299", "r44"]);
  expect(await members.find({ ...identity, domain: "other" }, "bob")).toMatchObject({ withdrawn: [] });
});

test("the stored format is stable", async () => {
  await read(9, address("x", 1), address("y", 2), withdrawal("r", 3));
  const stored = await records.get("chat member", '["example.org","alice","bob"]');
  expect(bytesToHex(stored!)).toBe("0a050a0179100210091a050a0178100122050a01721003");
});
