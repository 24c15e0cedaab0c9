import { expect, test } from "vitest";
import { withDisclosure } from "./disclosures.ts";
import type { Disclosure } from "./session.ts";

const noted = (action: Disclosure["action"], hour: number, who = "fog.example"): Disclosure => ({
  ...{ action, who, times: 1 },
  at: new Date(Date.UTC(2026, 0, 1, hour)),
});
const add = (all: readonly Disclosure[], one: Disclosure) => withDisclosure(all, one);

test("logs syncs once per day and server, and payments individually", () => {
  const all = [
    noted("sync", 1),
    noted("sync", 2),
    noted("pay", 3),
    noted("pay", 4),
    noted("sync", 5, "other"),
    noted("sync", 26),
  ].reduce(add, []);
  expect(all.map(({ action, who, times }) => `${action} ${who} ${times}`)).toEqual([
    "sync fog.example 1",
    "sync other 1",
    "pay fog.example 1",
    "pay fog.example 1",
    "sync fog.example 2",
  ]);
});
