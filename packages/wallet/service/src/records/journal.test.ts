import { text } from "@mobilecoin-ts/documents";
import { expect, test } from "vitest";
import { ScriptedEngine } from "../testing/scripted-engine.ts";
import { Journal } from "./journal.ts";

test("a journal keeps its entries in order across many records, and continues after a restart", async () => {
  const { records } = new ScriptedEngine();
  const values = Array.from({ length: 600 }, (_, i) => `entry ${i}`);
  const journal = await Journal.open(records, "test", text);
  const positions = await Promise.all(values.slice(0, 599).map((value) => journal.append(value)));
  expect(positions).toEqual(values.slice(0, 599).map((_, i) => i));
  const reopened = await Journal.open(records, "test", text);
  expect(reopened.length).toBe(599);
  expect(await reopened.append("entry 599")).toBe(599);
  expect((await reopened.read(0, 1000)).map(({ value }) => value)).toEqual(values);
  expect(await reopened.read(255, 2)).toEqual([
    { position: 255, value: "entry 255" },
    { position: 256, value: "entry 256" },
  ]);
  const last = await reopened.readBack((value) => value > "entry 500" || value === "entry 6");
  expect(last).toHaveLength(99);
  expect(last[0]).toEqual({ position: 501, value: "entry 501" });
});

test.each([0, 1, 255, 256, 257, 1024])("a journal of %i entries reports its length", async (length) => {
  const { records } = new ScriptedEngine();
  const journal = await Journal.open(records, "test", text);
  await Promise.all(Array.from({ length }, () => journal.append("x")));
  expect((await Journal.open(records, "test", text)).length).toBe(length);
});
