import { RecoveryError, type StoredReport } from "@mobilecoin-ts/recovery";
import { expect, test, vi } from "vitest";
import { CachedReports } from "./cached-reports.ts";

const OUTAGE = new RecoveryError("Connection", "cannot reach the recovery database");

function createReport(fogReportId: string, publicKeyExpiry = 100n): StoredReport {
  return { fogReportId, ingressPublicKey: new Uint8Array(32), evidence: new Uint8Array(0), publicKeyExpiry };
}

/** Returns a cache that has read `reports` once, and may serve the one named `held`. Later reads fail by default. */
async function createCache(...reports: StoredReport[]) {
  const read = vi.fn<() => Promise<readonly StoredReport[]>>().mockRejectedValue(OUTAGE);
  const cache = new CachedReports({ reports: read }, async ({ fogReportId }) => fogReportId === "held");
  read.mockResolvedValueOnce(reports);
  expect(await cache.reports()).toEqual(reports);
  return { cache, read };
}

test("an outage leaves only the reports that may be served", async () => {
  const { cache } = await createCache(createReport("other"), createReport("held"));
  expect(await cache.reports()).toEqual([createReport("held")]);
});

test("an outage is an error if no report may be served, or none has been read", async () => {
  const { cache, read } = await createCache(createReport("other"));
  await expect(cache.reports()).rejects.toBe(OUTAGE);
  await expect(new CachedReports({ reports: read }, async () => true).reports()).rejects.toBe(OUTAGE);
});

test("requests share a read that hangs, and its late result replaces the cache", async () => {
  const { cache, read } = await createCache(createReport("held"));
  const hanging = Promise.withResolvers<StoredReport[]>();
  read.mockReturnValueOnce(hanging.promise);
  for (let i = 0; i < 3; i++) expect(await cache.reports()).toEqual([createReport("held")]);
  expect(read).toHaveBeenCalledTimes(2);

  hanging.resolve([createReport("held", 120n)]);
  await expect.poll(() => cache.reports()).toEqual([createReport("held", 120n)]);
});

test("a report that the database has withdrawn does not return in an outage", async () => {
  const { cache, read } = await createCache(createReport("held"));
  read.mockResolvedValueOnce([]);
  expect(await cache.reports()).toEqual([]);
  await expect(cache.reports()).rejects.toBe(OUTAGE);
});

test("a restored database's report replaces a later one", async () => {
  const { cache, read } = await createCache(createReport("held"));
  read.mockResolvedValueOnce([createReport("held", 60n)]);
  expect(await cache.reports()).toEqual([createReport("held", 60n)]);
  expect(await cache.reports()).toEqual([createReport("held", 60n)]);
});

test.for([new RecoveryError("Schema", "a table is missing"), new Error("a bug")])(
  "the cache does not hide the error: %s",
  async (error) => {
    const { cache, read } = await createCache(createReport("held"));
    read.mockRejectedValueOnce(error);
    await expect(cache.reports()).rejects.toBe(error);
  },
);
