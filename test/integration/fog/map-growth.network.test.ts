import { join } from "node:path";
import { ledgerBlocks, signatureTimestamps } from "@mobilecoin-ts/fog-blocks";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { silentLogger } from "@mobilecoin-ts/service";
import { expect, test } from "vitest";
import { TestChain } from "../../../packages/fog/ingest/src/testing/test-chain.ts";
import { readMapCosts } from "../../../packages/operations/src/fog-host/config/map-costs.ts";
import { growMaps } from "../../../packages/operations/src/fog-host/growth/grow-maps.ts";
import { Handover } from "../../../packages/operations/src/fog-host/growth/handover.ts";
import { HostMaps } from "../../../packages/operations/src/fog-host/growth/host-maps.ts";
import { HostHealth } from "../../../packages/operations/src/fog-host/health/host-health.ts";
import { LoadingMark } from "../../../packages/operations/src/fog-host/parts/loading-mark.ts";
import { SupervisedPart } from "../../../packages/operations/src/fog-host/parts/supervised-part.ts";
import { countRecentOutputs } from "../../../packages/operations/src/fog-host/planning/count-contents.ts";
import { inThisProcess } from "../../../packages/operations/src/fog-host/run/parts.ts";
import { initTestSite, prepareSite } from "../../../packages/operations/src/fog-host/testing/site-fixture.ts";
import { selectGauge } from "../../../packages/operations/src/health/chain-queries.ts";
import { parseSamples } from "../../../packages/operations/src/health/samples.ts";

test("view restarts to grow if a larger map fits, and waits for a loading host unless it is full", async () => {
  const { parent, options } = await prepareSite();
  await using database = await RecoveryDatabase.embedded();
  const { site } = await initTestSite(options);
  await using chain = new TestChain(join(parent, "chain"));
  const blocks = ledgerBlocks({ ledger: chain.ledger, timestamps: signatureTimestamps(chain.ledger) });
  await database.newIngressKey(new Uint8Array(32).fill(1), 1n);

  // A low ceiling lets a few outputs fill the map.
  const costs = await readMapCosts(site.enclaves);
  const view = { ...costs.view, ceiling: 20 };
  const maps = new HostMaps({ ...costs, view }, { ledger: 1, view: 0, recentOutputs: 0 }, () => ({
    ordinary: 4e9,
  }));
  const host = { logger: silentLogger, isOwnProcess: false, embedded: database };
  await using part = new SupervisedPart(
    (signal, onFatal) =>
      inThisProcess("view", { ...site, capacities: maps.reserve("view") }, host)(signal, onFatal),
    silentLogger,
  );
  const handover = new Handover({
    health: new HostHealth(() => part.isRunning),
    mark: new LoadingMark(database, "a:1"),
    others: { isAlone: true, isAnyFit: async () => false },
    onEvent: () => expect.unreachable(),
  });
  const other = new LoadingMark(database, "b:1");
  const waitForPart = () => expect.poll(() => part.isRunning, { timeout: 60_000 }).toBe(true);
  /** Adds outputs, runs one round of growth, and returns the server's capacity. */
  const grow = async (outputs: number) => {
    chain.addEmpty(outputs);
    await maps.recount(blocks, database);
    await growMaps(
      maps,
      { isReady: () => part.isRunning, restart: () => part.restart("growing") },
      handover,
      new AbortController().signal,
    );
    await waitForPart();
    return selectGauge("fog_view", "map_capacity").evaluate(parseSamples(await part.readMetrics()))[0]?.value;
  };
  await waitForPart();

  view.ceiling = 30;
  expect(await grow(9)).toBe(20);
  await other.update(true);
  expect(await grow(10)).toBe(20);
  expect(await other.claim()).toBe(true);
  await other.update(false);
  expect(await grow(0)).toBe(30);
  expect(await other.claim()).toBe(false);

  expect(await grow(11)).toBe(30);
  expect(maps.forecast()[0]).toEqual({
    part: "view",
    isNearlyFull: true,
    isFull: true,
    daysUntilReload: undefined,
    daysUntilFull: 0,
  });
  view.ceiling = 40;
  await other.update(true);
  expect(await grow(0)).toBe(40);
  expect(part.restartCount).toBe(0);

  const monthLater = Number(chain.ledger.blockSignedAt(21n)) + 30 * 86_400;
  expect(await countRecentOutputs(blocks, monthLater * 1000)).toBe(10);
});
