import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { fromBinary } from "@bufbuild/protobuf";
import { Code, ConnectError, createRouterTransport } from "@connectrpc/connect";
import { AccountKey } from "@mobilecoin-ts/account";
import { Hc128Rng } from "@mobilecoin-ts/crypto";
import { type BlockData, blockCodec, makeChildBlock, sampleBlocks } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { memoryStore, openWallet, testnet } from "@mobilecoin-ts/sdk";
import { connectLedger } from "@mobilecoin-ts/sdk/files";
import { blockVersion } from "@mobilecoin-ts/transaction";
import { BlockSchema } from "@mobilecoin-ts/wire/gen/blockchain_pb";
import { BlockchainAPI } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { expect, onTestFinished, test } from "vitest";
import type { WalletEngine } from "../../model/engine.ts";
import { serveEngine } from "../../operations/startup/serve-engine.ts";
import type { Connection } from "../../storage/database/program.ts";
import { memoryDatabase } from "../../testing/test-database.ts";
import { openEngineOn } from "../open-engine.ts";

type Chain = readonly BlockData[];

const accountKey = AccountKey.random();
const createChain = (seed: number): Chain => [
  ...sampleBlocks({
    blockVersion: blockVersion(0),
    blockCount: 2,
    recipients: [accountKey.defaultSubaddress],
    tokenCount: 1,
    outputsPerRecipient: 1,
    amount: 1000n,
    random: new Hc128Rng(new Uint8Array(32).fill(seed)),
  }),
];
const rehearsal = createChain(1);
const other = createChain(2);
const origin = rehearsal[0]!;
const { contents } = other[1]!;
const block = makeChildBlock(origin.block, blockVersion(0), contents);
const fork = [origin, { block, contents, signature: undefined, metadata: undefined }];

/** Connects a ledger to one in-process node, which is down while it has no chain. */
function connect(local: Chain, node: { chain?: Chain }, host = "node.test") {
  const directory = mkdtempSync(join(tmpdir(), "chain-guard-"));
  const ledger = LedgerStore.open(directory, { create: true });
  for (const data of local) ledger.appendBlock(data);
  const read = () => {
    if (node.chain === undefined) throw new ConnectError("down", Code.Unavailable);
    return node.chain.map((data) => fromBinary(BlockSchema, blockCodec.encode(data.block)));
  };
  const transport = () =>
    createRouterTransport(({ service }) =>
      service(BlockchainAPI, {
        getLastBlockInfo: () => ({ index: BigInt(read().length - 1), minimumFees: { "0": 1024n } }),
        getBlocks: ({ offset, limit }) => ({ blocks: read().slice(Number(offset), Number(offset) + limit) }),
      }),
    );
  const connection = connectLedger(ledger, { ...testnet, consensus: [`mc://${host}/`] }, { transport });
  onTestFinished(async () => {
    await connection.close();
    await ledger.close();
    rmSync(directory, { recursive: true });
  });
  return connection;
}

async function start(network: ReturnType<typeof connect>, database: Connection = memoryDatabase()) {
  const engine = await openEngineOn(database, {
    network,
    passphrase: "p",
    pollInterval: 5,
    scryptCostLog2: 4,
  });
  if (engine.accounts.length === 0) await engine.importAccount({ accountKey });
  return engine;
}

async function rehearse(): Promise<Connection> {
  const database = memoryDatabase();
  await using engine = await start(connect(rehearsal, { chain: rehearsal }), database);
  await expect.poll(() => engine.reads.deposits()).toHaveLength(2);
  return database;
}

async function expectNoFunds(engine: WalletEngine, code: string): Promise<void> {
  expect(await engine.reads.deposits()).toEqual([]);
  expect(engine.syncStatus.isReady).toBe(false);
  expect(() => engine.accounts[0]!.balances()).toThrow(expect.objectContaining({ code }));
  await expect(Array.fromAsync(engine.reads.txos(engine.accounts[0]!.id))).rejects.toMatchObject({ code });
}

test("a wallet rejects the ledger of a fork, but syncs while no node responds", async () => {
  await using online = await openWallet({
    network: connect(rehearsal, { chain: fork }),
    account: accountKey,
    store: memoryStore(),
  });
  await expect(online.sync()).rejects.toMatchObject({ code: "LedgerMismatch", retryable: false });
  await using offline = await openWallet({
    network: connect(rehearsal, {}),
    account: accountKey,
    store: memoryStore(),
  });
  expect(await offline.catchUp()).toBe(2n);
});

test("the service does not scan the ledger of another chain, and its health check names the mismatch", async () => {
  await using engine = await start(connect(rehearsal, { chain: other }));
  await using served = await serveEngine(engine, { port: 0, noApiKey: true, syncStall: () => undefined });
  expect(await (await fetch(`${served.url}/health`)).json()).toEqual({
    cause: "ledgerMismatch",
    reason: expect.stringMatching(/block 1 is \w+ in the ledger, but \w+ at node.test:443/),
  });
  await expectNoFunds(engine, "LedgerMismatch");
  expect(engine.syncStatus).toMatchObject({ state: "ledgerMismatch", syncedBlockCount: 0n });
});

test.each(Object.entries({ other, fork }))(
  "a store from a rehearsal is not served on a %s chain",
  async (_, chain) => {
    await using engine = await start(connect(chain, { chain }), await rehearse());
    await expectNoFunds(engine, "LedgerMismatch");
  },
);

test("a store is served during an outage of the nodes that confirmed it", async () => {
  await using engine = await start(connect(rehearsal, {}), await rehearse());
  expect(await engine.reads.deposits()).toHaveLength(2);
});

test.each(Object.entries({ "another chain": other.slice(0, 1), "no chain": [] }))(
  "a shorter ledger of %s is not served during an outage, and leaves the store unchanged",
  async (_, local) => {
    const database = memoryDatabase();
    const network = connect(rehearsal, { chain: rehearsal });
    await (await openEngineOn(database, { network, passphrase: "p", scryptCostLog2: 4 })).close();
    {
      await using engine = await start(connect(local, {}), database);
      await expectNoFunds(engine, "NotSynced");
      // Several polls pass in this time.
      await setTimeout(100);
      expect(engine.syncStatus.syncedBlockCount).toBe(0n);
    }
    await using engine = await start(connect(rehearsal, { chain: rehearsal }), database);
    await expect.poll(() => engine.syncStatus.isSynced).toBe(true);
    expect(await engine.reads.deposits()).toHaveLength(2);
  },
);

test("a ledger that is catching up is served once a node confirms it", async () => {
  const node: { chain?: Chain } = {};
  await using engine = await start(connect([origin], node), await rehearse());
  await expectNoFunds(engine, "NotSynced");
  node.chain = rehearsal;
  await engine.networkState();
  await expect.poll(() => engine.reads.deposits()).toHaveLength(2);
});

test("a store waits for new nodes to confirm it, and its feed then resumes", async () => {
  const node: { chain?: Chain } = {};
  await using engine = await start(connect(rehearsal, node, "new.test"), await rehearse());
  await expectNoFunds(engine, "NotSynced");
  const listed = engine.nextDeposit().then(() => engine.reads.deposits());
  node.chain = rehearsal;
  await engine.networkState();
  expect(await listed).toHaveLength(2);
});
