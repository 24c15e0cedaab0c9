import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createDevelopmentRoot } from "@mobilecoin-ts/attestation";
import { ledgerBlocks, signatureTimestamps } from "@mobilecoin-ts/fog-blocks";
import { startIngestServer } from "@mobilecoin-ts/fog-ingest";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { FogUser } from "../../packages/fog/ingest/src/testing/fog-user.ts";
import { TestChain } from "../../packages/fog/ingest/src/testing/test-chain.ts";
import type { Figure } from "./figure.ts";

const BLOCKS = 50;

/** The number of outputs per block, equivalent to ten payments. */
const OUTPUTS = 20;

/** Measures how many blocks per second an ingest server scans and stores if the outputs belong to `users` users. */
export async function ingestFigure(users: number): Promise<Figure> {
  const directory = mkdtempSync(join(tmpdir(), "fog-bench-"));
  try {
    await using chain = new TestChain(join(directory, "ledger"));
    await using database = await RecoveryDatabase.embedded();
    const { ledger } = chain;
    await using server = await startIngestServer({
      localNodeId: "bench:1",
      clientListen: { host: "127.0.0.1", port: 0 },
      peerListen: { host: "127.0.0.1", port: 0 },
      blocks: ledgerBlocks({ ledger, timestamps: signatureTimestamps(ledger) }),
      database,
      enclave: {
        kind: "worker",
        authority: await createDevelopmentRoot({ now: new Date() }),
        sealFolder: join(directory, "seal"),
      },
      pollIntervalMs: 5,
    });
    // Once every output has its own user, additional users add no work.
    const accounts = Array.from({ length: Math.min(users, BLOCKS * OUTPUTS) }, () => new FogUser());
    for (let block = 0; block < BLOCKS; block++) {
      chain.add(
        ...Array.from({ length: OUTPUTS }, (_, i) =>
          accounts[(block * OUTPUTS + i) % accounts.length]!.output(1n, server.ingressPublicKey, 2),
        ),
      );
    }
    // Start the key at block 1, so that all of the blocks above are ready to be scanned immediately.
    const first = 1n;
    await database.newIngressKey(server.ingressPublicKey, first);
    const start = performance.now();
    await server.activate();
    const last = ledger.blockCount() - 1n;
    while ((await database.lastScannedBlock(server.ingressPublicKey)) !== last) {
      await new Promise((resolve) => setTimeout(resolve, 5));
    }
    const seconds = (performance.now() - start) / 1000;
    return { name: `ingest.blocks.${users}`, value: BLOCKS / seconds, unit: "1/s" };
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}
