import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { AccountKey } from "@mobilecoin-ts/account";
import { createDevelopmentRoot } from "@mobilecoin-ts/attestation";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import { ledgerBlocks, signatureTimestamps } from "@mobilecoin-ts/fog-blocks";
import { startIngestServer } from "@mobilecoin-ts/fog-ingest";
import { makeChildBlock, makeOriginBlock, signBlock } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import {
  blockVersion,
  createTxOut,
  encryptFogHint,
  keyImageOf,
  type TxOut,
} from "@mobilecoin-ts/transaction";
import { temporaryPostgres } from "../../test/testkit/postgres/temporary-postgres.ts";
import type { Figure } from "./figure.ts";

/** The newest version whose blocks need no metadata. */
const VERSION = blockVersion(2);
const SIGNER = new Uint8Array(32).fill(1);

interface Backlog {
  /** The number of outputs in each block. */
  readonly blockSizes: readonly number[];
  readonly users: number;
}

/**
 * Measures how many blocks per second an ingest server stores in an embedded database. Each block has 20 outputs, and
 * the outputs belong to `users` users.
 */
export async function ingestFigure(users: number): Promise<Figure> {
  await using database = await RecoveryDatabase.embedded();
  const blockSizes = new Array<number>(50).fill(20);
  const { seconds } = await catchUp(database, { blockSizes, users });
  return { name: `ingest.blocks.${users}`, value: blockSizes.length / seconds, unit: "1/s" };
}

/**
 * Measures how fast an ingest server that is `blocks` blocks behind catches up, on a PostgreSQL server with the default
 * durability settings. Each block has two or three outputs, as on the main network. The CPU time includes the enclave
 * but not PostgreSQL.
 */
export async function ingestCatchUpFigures(blocks: number): Promise<Figure[]> {
  using postgres = temporaryPostgres();
  await using database = RecoveryDatabase.onServer({ url: postgres.url });
  await database.migrate();
  const blockSizes = Array.from({ length: blocks }, (_, i) => 2 + (i % 2));
  const { seconds, cpuMicroseconds } = await catchUp(database, { blockSizes, users: 100 });
  return [
    { name: "ingest.catchUp.blocks", value: blocks / seconds, unit: "1/s" },
    { name: "ingest.catchUp.cpuPerBlock", value: cpuMicroseconds / blocks, unit: "µs" },
  ];
}

/** Returns the time that a server takes to store a backlog of blocks. */
async function catchUp(database: RecoveryDatabase, backlog: Backlog) {
  await using resources = new AsyncDisposableStack();
  const directory = mkdtempSync(join(tmpdir(), "fog-bench-"));
  resources.defer(() => rmSync(directory, { recursive: true, force: true }));
  const ledger = resources.use(LedgerStore.open(join(directory, "ledger"), { create: true }));
  const server = resources.use(
    await startIngestServer({
      localNodeId: "bench:1",
      // With the default capacity, a short run would mostly measure the first use of each memory page.
      userCapacity: 2 ** 18,
      clientListen: { host: "127.0.0.1", port: 0 },
      peerListen: { host: "127.0.0.1", port: 0 },
      blocks: ledgerBlocks({ ledger, timestamps: signatureTimestamps(ledger) }),
      database,
      enclave: {
        kind: "worker",
        authority: await createDevelopmentRoot({ now: new Date() }),
        sealFolder: join(directory, "seal"),
      },
      stateFile: join(directory, "state"),
      // The server polls only before it is activated, and that delay is not part of catching up.
      pollIntervalMs: 5,
    }),
  );
  appendBacklog(ledger, Point.decode(server.ingressPublicKey), backlog);
  // Start the key at block 1, so that the whole backlog is ready to be scanned.
  await database.newIngressKey(server.ingressPublicKey, 1n);
  await server.activate();
  const [start, cpuAtStart] = [performance.now(), process.cpuUsage()];
  while ((await database.lastScannedBlock(server.ingressPublicKey)) !== ledger.blockCount() - 1n)
    await sleep(20);
  const { user, system } = process.cpuUsage(cpuAtStart);
  return { seconds: (performance.now() - start) / 1000, cpuMicroseconds: user + system };
}

/** Appends an origin block and the backlog to an empty ledger. */
function appendBacklog(ledger: LedgerStore, ingressPublicKey: Point, { blockSizes, users }: Backlog): void {
  const accounts: AccountKey[] = [];
  let outputCount = 0;
  const nextOutput = (): TxOut => {
    const user = outputCount++ % users;
    accounts[user] ??= AccountKey.random();
    const recipient = accounts[user].defaultSubaddress;
    const eFogHint = encryptFogHint(ingressPublicKey, recipient);
    return createTxOut({ blockVersion: VERSION, amount: { value: 1n, tokenId: 0n }, recipient, eFogHint })
      .txOut;
  };
  ledger.appendBlock({ ...makeOriginBlock([nextOutput()]), signature: undefined, metadata: undefined });
  for (const length of blockSizes) {
    const outputs = Array.from({ length }, nextOutput);
    const contents = {
      keyImages: [keyImageOf(Scalar.random())],
      outputs,
      validatedMintConfigTxs: [],
      mintTxs: [],
    };
    const block = makeChildBlock(ledger.latestBlock(), VERSION, contents);
    const signature = signBlock(block, SIGNER, 1_700_000_000n + block.index);
    ledger.appendBlock({ block, contents, signature, metadata: undefined });
  }
}
