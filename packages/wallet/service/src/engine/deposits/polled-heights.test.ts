import { wallClock } from "@mobilecoin-ts/runtime";
import { memoryStore } from "@mobilecoin-ts/sdk";
import { expect, test, vi } from "vitest";
import { StrictRecords } from "../../storage/strict-records.ts";
import { Tables } from "../../storage/tables.ts";
import { memoryDatabase } from "../../testing/test-database.ts";
import { PolledHeights } from "./polled-heights.ts";

test("a block is absent at the start of the latest poll that lacked it", async () => {
  const store = memoryStore();
  const secret = new Uint8Array(32);
  const database = { connection: memoryDatabase(), tables: new Tables(secret) };
  const heights = new PolledHeights(new StrictRecords(store, secret), database);
  using now = vi.spyOn(wallClock, "now");
  const startAt = (seconds: number) => {
    now.mockReturnValue(seconds * 1000);
    return heights.startPoll();
  };
  const findTimes = () => [4n, 5n, 6n].map((index) => heights.findAbsentAt(index));

  const first = startAt(10);
  const overtaken = startAt(20);
  first(5n);
  expect(findTimes()).toEqual([undefined, 10, 10]);

  for (let i = 0; i < 1_000; i++) startAt(30)(6n);
  overtaken(6n);
  startAt(40)(undefined);
  expect(findTimes()).toEqual([undefined, 10, 30]);

  // The clock goes back.
  startAt(15)(7n);
  expect(findTimes()).toEqual([undefined, 10, 10]);
});
