import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createDevelopmentRoot } from "@mobilecoin-ts/attestation";
import type { EnclaveSite } from "@mobilecoin-ts/enclave";
import { MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";

export const TEST_AUTHORITY = createDevelopmentRoot({ now: new Date() });

/** Returns the enclave site and common server options for a test. */
export async function testSite() {
  const sealFolder = mkdtempSync(join(tmpdir(), "fog-ledger-seal-"));
  const site: EnclaveSite = { kind: "worker", authority: await TEST_AUTHORITY, sealFolder };
  return {
    chainId: "test",
    site,
    logger: silentLogger,
    metrics: new MetricsRegistry(),
    mapCapacity: 1000,
    pollIntervalMs: 10,
    onFatal(error: unknown) {
      throw error;
    },
    [Symbol.dispose]: () => rmSync(sealFolder, { recursive: true }),
  };
}
