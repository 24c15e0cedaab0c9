import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { afterAll, expect, test, vi } from "vitest";
import { HostHealth } from "../health/host-health.ts";
import { LoadingMark } from "../parts/loading-mark.ts";
import { GROWING_PARTS, type GrowingPart } from "../planning/capacities.ts";
import { growMaps } from "./grow-maps.ts";
import { Handover } from "./handover.ts";

const database = await RecoveryDatabase.embedded();
afterAll(() => database[Symbol.asyncDispose]());

const FILLS = ["roomy", "due", "nearlyFull", "full"] as const;
type Fill = (typeof FILLS)[number];

/** Returns a host on virtual time, which records when its health changes and when its view restarts. */
async function createHost(fill: Fill, isOtherFit: (now: number) => boolean, { isAlone = false } = {}) {
  const mark = new LoadingMark(database, "a:1");
  const otherMark = new LoadingMark(database, "b:1");
  await Promise.all([mark.update(false), otherMark.update(false)]);
  const loading = new Set<GrowingPart>();
  const health = new HostHealth(() => loading.size === 0);
  const stop = new AbortController();
  const timeline: string[] = [];
  let now = 0;
  let wasServing = true;
  const sleep = async (ms: number) => {
    if (health.report.serving !== wasServing) timeline.push(`${wasServing ? "leaves" : "returns"} at ${now}`);
    wasServing = health.report.serving;
    now += ms;
  };
  const others = { isAlone, isAnyFit: async () => isOtherFit(now) };
  const handover = new Handover({
    health,
    mark,
    others,
    onEvent: () => undefined,
    clock: { now: () => now, sleep },
  });
  const view = {
    part: "view",
    daysUntilReload: fill === "roomy" ? 9 : 0,
    isNearlyFull: FILLS.indexOf(fill) >= FILLS.indexOf("nearlyFull"),
    isFull: fill === "full",
    daysUntilFull: 99,
  } as const;
  const parts = {
    isReady: (part: GrowingPart) => !loading.has(part),
    restart(part: GrowingPart) {
      loading.add(part);
      timeline.push(`restarts at ${now}`);
    },
  };
  return {
    health,
    loading,
    mark,
    otherMark,
    stop,
    timeline,
    grow: () => growMaps({ forecast: () => [view] }, parts, handover, stop.signal),
    async drain() {
      await handover.drainToStop();
      timeline.push(`stops at ${now}`);
    },
  };
}

test.each(GROWING_PARTS)("another host cannot start loading while only %s is still loading", async (last) => {
  const { grow, loading, otherMark } = await createHost("roomy", () => true);
  loading.add(last);
  await grow();
  expect(await otherMark.claim()).toBe(false);

  loading.clear();
  await grow();
  expect(await otherMark.claim()).toBe(true);
});

test.for<[Fill, string, string[]]>([
  ["due", "fit", ["leaves at 0", "restarts at 10000"]],
  ["due", "absent", ["restarts at 0"]],
  ["due", "unfit", []],
  ["due", "fit with the mark", []],
  ["nearlyFull", "fit", ["leaves at 0", "restarts at 10000"]],
  ["nearlyFull", "unfit", ["restarts at 0"]],
  ["nearlyFull", "unfit with the mark", []],
  ["full", "unfit with the mark", ["restarts at 0"]],
])("growth of a %s map if the other host is %s", async ([fill, other, expected]) => {
  const host = await createHost(fill, () => other.startsWith("fit"), { isAlone: other === "absent" });
  await host.otherMark.update(other.endsWith("mark"));
  await host.grow();
  expect(host.timeline).toEqual(expected);
  expect(await host.otherMark.claim()).toBe(expected.length === 0);
  host.loading.clear();
  expect(host.health.report.serving).toBe(true);
});

test.each([3_000, 10_000])("growth is postponed if the other host becomes unfit after %i ms", async (at) => {
  const { grow, health, otherMark, timeline } = await createHost("due", (now) => now < at);
  await grow();
  expect(timeline).toEqual(["leaves at 0"]);
  expect(health.report.serving).toBe(true);
  expect(await otherMark.claim()).toBe(true);
});

test("a stop cancels the growth for which the host is draining", async () => {
  const host = await createHost("due", (now) => {
    if (now === 10_000) host.stop.abort();
    return true;
  });
  await expect(host.grow()).rejects.toThrow(/abort/);
  expect(host.timeline).toEqual(["leaves at 0"]);
});

test.for<[string, (now: number) => boolean, string[]]>([
  ["fit", () => true, ["leaves at 0", "stops at 10000"]],
  ["unfit or absent", () => false, ["stops at 0"]],
  [
    "briefly unfit",
    (now) => now !== 1_000,
    ["leaves at 0", "returns at 1000", "leaves at 1500", "stops at 10000"],
  ],
])("a stop if the other host is %s", async ([, isOtherFit, expected]) => {
  const { drain, otherMark, timeline } = await createHost("roomy", isOtherFit);
  await drain();
  expect(timeline).toEqual(expected);
  expect(await otherMark.claim()).toBe(!isOtherFit(0));
});

test("a loading host stops immediately", async () => {
  const { drain, loading, timeline } = await createHost("roomy", () => true);
  loading.add("view");
  await drain();
  expect(timeline).toEqual(["stops at 0"]);
});

test("a hanging database prevents no stop", async () => {
  const { drain, mark, timeline } = await createHost("roomy", () => true);
  vi.spyOn(mark, "update").mockReturnValue(new Promise(() => undefined));
  await drain();
  expect(timeline).toEqual(["leaves at 0", "stops at 10000"]);
});
