import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import {
  type BlockData,
  blockDataFromApi,
  blockFromApi,
  blockSignatureFromApi,
  sampleLedger,
  signBlock,
} from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import type { NetworkState, ProposeOutcome } from "@mobilecoin-ts/sdk";
import { StoreAccess } from "@mobilecoin-ts/sdk/files";
import { TxOutResultCode } from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { TimestampResultCode } from "@mobilecoin-ts/wire/gen/watcher_pb";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { openEngineOn } from "../../../engine/open-engine.ts";
import type { LedgerReads, SignatureSource } from "../../../model/ledger-reads.ts";
import { memoryDatabase } from "../../../testing/test-database.ts";
import type { MobilecoindClient } from "../json/route.ts";
import { Mobilecoind } from "../mobilecoind.ts";

class OwnLedger extends StoreAccess {
  readonly store: LedgerStore;

  constructor(store: LedgerStore) {
    super();
    this.store = store;
  }

  async networkState(): Promise<NetworkState> {
    return { ...(await this.heights()), blockVersion: 3, minimumFees: new Map() };
  }

  async propose(): Promise<ProposeOutcome> {
    throw new Error("this test makes no payments");
  }
}

const blocks: readonly BlockData[] = [
  ...sampleLedger({
    recipients: [AccountKey.random().defaultSubaddress],
    outputsPerRecipient: 8,
    blockCount: 3,
  }),
];
const signature = signBlock(blocks[1]!.block, new Uint8Array(32).fill(1), 1_700_000_000n);
/** A watcher that has read block 1, but not block 2. */
const watcher: SignatureSource = {
  signatures: (index) =>
    index === 1n ? [{ sourceUrl: "https://a.example/", archiveFilename: "1.pb", signature }] : [],
  blockTimestamp: (index) =>
    index === 1n
      ? { result: "TimestampFound", timestamp: signature.signedAt }
      : { result: "WatcherBehind", timestamp: 2n ** 64n - 1n },
};
const closing = new AsyncDisposableStack();
let client: MobilecoindClient;
let ledger: LedgerReads;

beforeAll(async () => {
  const directory = mkdtempSync(join(tmpdir(), "mobilecoind-ledger-"));
  closing.defer(() => rmSync(directory, { recursive: true }));
  const store = LedgerStore.open(directory, { create: true });
  closing.defer(() => store.close());
  for (const block of blocks) store.appendBlock(block);
  const options = { passphrase: "", scryptCostLog2: 4, pollInterval: 5 };
  const engine = closing.use(
    await openEngineOn(memoryDatabase(), { ...options, watcher, network: new OwnLedger(store) }),
  );
  ({ ledger } = engine);
  ({ client } = new Mobilecoind({ engine, chainId: "local" }));
  await vi.waitFor(async () => expect((await client.getLedgerInfo({})).blockCount).toBe(3n), {
    timeout: 60_000,
  });
});

afterAll(() => closing.disposeAsync());

test("returns complete blocks from a local ledger", async () => {
  expect(await client.getLedgerInfo({})).toMatchObject({ blockCount: 3n, txoCount: 24n });
  expect(await client.getBlockInfo({ block: 1n })).toMatchObject({ keyImageCount: 1n, txoCount: 8n });
  const { block, txos } = await client.getLatestBlock({});
  expect(blockFromApi(block)).toEqual(blocks[2]!.block);
  expect(txos).toHaveLength(8);
  const { results, latestBlock } = await client.getBlocksData({ blocks: [1n, 3n] });
  expect(blockFromApi(latestBlock)).toEqual(blocks[2]!.block);
  expect(results.map(({ blockIndex, found }) => [blockIndex, found])).toEqual([
    [1n, true],
    [3n, false],
  ]);
  expect(blockDataFromApi(results[0]!.blockData!)).toEqual(blocks[1]);
});

test("lets other calls run during a long query, and limits repeated blocks", async () => {
  let hasTurned = false;
  setImmediate(() => {
    hasTurned = true;
  });
  const query = (count: number) => client.getBlocksData({ blocks: Array(count).fill(1n) });
  await expect(query(1_252)).rejects.toThrow("repeats more than 10000 outputs; list each block once");
  expect(hasTurned).toBe(true);
  expect((await query(2)).results).toHaveLength(2);
});

test("serves more than 2,000 blocks, unless they exceed 64 MiB", async () => {
  const query = (count: number) =>
    client.getBlocksData({ blocks: Array.from({ length: count }, (_, i) => BigInt(i)) });
  const [served, ...others] = await Promise.allSettled([query(2_500), query(2_500), query(2_000)]);
  expect(served).toHaveProperty("value.results.length", 2_500);
  expect(others).toMatchObject([{ reason: { rawMessage: /another long query/ } }, { status: "fulfilled" }]);
  await expect(query(100_001)).rejects.toThrow("at most 100000 items");

  const block = await ledger.block(1n);
  const { contents } = blocks[1]!;
  const outputs = contents.outputs.map((txOut) => ({ ...txOut, eFogHint: new Uint8Array(3 << 20) }));
  const large = { ...block, index: 2n, data: { ...blocks[1]!, contents: { ...contents, outputs } } };
  const read = vi.spyOn(ledger, "block").mockResolvedValue(large);
  onTestFinished(() => read.mockRestore());
  expect((await query(2_000)).results).toHaveLength(2_000);
  await expect(query(2_001)).rejects.toThrow("exceed 64 MiB; request at most 2000 at a time");
});

test("finds outputs by public key, and returns their membership proofs", async () => {
  const [known] = blocks[1]!.contents.outputs.slice(2);
  const keys = [known!.publicKey, new Uint8Array(32)].map((data) => ({ data }));
  const { results } = await client.getTxOutResultsByPubKey({ txOutPublicKeys: keys });
  expect(results).toMatchObject([
    { resultCode: TxOutResultCode.Found, txOutGlobalIndex: 10n, blockIndex: 1n },
    { resultCode: TxOutResultCode.NotFound },
  ]);
  const byIndex = await client.getMembershipProofs({ indices: [10n] });
  expect(byIndex.outputList[0]?.output?.publicKey?.data).toEqual(known!.publicKey);
  const outputs = byIndex.outputList.map(({ output }) => output!);
  expect(await client.getMembershipProofs({ outputs })).toEqual(byIndex);
  await expect(client.getMembershipProofs({ indices: [24n] })).rejects.toThrow("not found");
  const { mixins } = await client.getMixins({ numMixins: 23n, excluded: outputs });
  expect(new Set(mixins.map(({ proof }) => proof?.index))).toEqual(
    new Set(Array.from({ length: 24 }, (_, i) => BigInt(i)).filter((index) => index !== 10n)),
  );
});

test("returns the watcher's signatures and timestamps", async () => {
  const { signatures, ...signed } = await client.getBlock({ block: 1n });
  expect(signatures).toMatchObject([{ srcUrl: "https://a.example/", filename: "1.pb" }]);
  expect(blockSignatureFromApi(signatures[0]!.signature!)).toEqual(signature);
  const found = { timestampResultCode: TimestampResultCode.TimestampFound, timestamp: signature.signedAt };
  const behind = { timestampResultCode: TimestampResultCode.WatcherBehind };
  expect(signed).toMatchObject(found);
  expect(await client.getLatestBlock({})).toMatchObject({ signatures: [], ...behind });
  expect((await client.getBlocksData({ blocks: [1n, 2n] })).results).toMatchObject([found, behind]);
  const txOutPublicKeys = [1, 2].map((index) => ({ data: blocks[index]!.contents.outputs[0]!.publicKey }));
  expect((await client.getTxOutResultsByPubKey({ txOutPublicKeys })).results).toMatchObject([found, behind]);
});
