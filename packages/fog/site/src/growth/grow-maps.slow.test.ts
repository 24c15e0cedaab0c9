import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { expect, test } from "vitest";
import { LoadingMark } from "../parts/loading-mark.ts";
import { GROWING_PARTS, type GrowingPart } from "../planning/capacities.ts";
import { calculateMapCosts } from "../planning/map-costs.ts";
import { growMaps } from "./grow-maps.ts";
import { HostMaps } from "./host-maps.ts";

const COSTS = await calculateMapCosts();

test.each(GROWING_PARTS)("another host cannot start loading while only %s is still loading", async (last) => {
  await using database = await RecoveryDatabase.embedded();
  const contents = { ledger: 1, view: 0, recentOutputs: 0 };
  const maps = new HostMaps(COSTS, contents, () => ({ ordinary: 4e9 }));
  const mark = new LoadingMark(database, "a:1");
  const other = new LoadingMark(database, "b:1");
  const runRound = (loading: readonly GrowingPart[]) =>
    growMaps(maps, { isReady: (part) => !loading.includes(part), restart: () => expect.unreachable() }, mark);

  await runRound(GROWING_PARTS);
  await runRound([last]);
  expect(await other.claim()).toBe(false);

  await runRound([]);
  expect(await other.claim()).toBe(true);
});
