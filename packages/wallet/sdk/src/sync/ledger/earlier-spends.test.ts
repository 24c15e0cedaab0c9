import { AccountKey } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { describe, expect, test, vi } from "vitest";
import type { AccountSource } from "../../account/account-source.ts";
import { decodeStoredState, joinPieces, StateEncoder } from "../../account/state/stored-state.ts";
import { WalletState } from "../../account/state/wallet-state.ts";
import type { LocalLedger, ScannedBlock } from "../../scan/scanned-block.ts";
import { memoryStore } from "../../store/memory-store.ts";
import { SealedStore } from "../../store/sealed-store.ts";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import { MemoryLedger } from "../../testing/memory-ledger.ts";
import { openWallet } from "../../wallet/open-wallet.ts";
import { openSource } from "../open-source.ts";

const account = AccountKey.fromRootEntropy(new Uint8Array(32).fill(7));
const view = account.viewAccountKey();
const UNTRACKED = 5000n;
const EXPECTED = [
  { spentIn: 4n, spentAt: 1004n },
  { spentIn: undefined, spentAt: undefined },
];

/** Builds a chain of 15 blocks. Block 1 pays the account twice, and block 4 spends the first of those outputs. */
async function createChain(subaddress: bigint, ledger = new MemoryLedger(), keyImagesPerBlock = 512) {
  let time = 1000n;
  ledger.readTime = () => time++;
  ledger.fund(AccountKey.random().defaultSubaddress, [1n]);
  ledger.fund(account.subaddress(subaddress), [5n, 7n]);
  const owner = new WalletState(account, [subaddress], 0n);
  for await (const block of ledger.blocks(0n, 2n)) owner.apply(block);
  const txos = owner.unspent().map(({ txOut, keyImage }) => ({ txOutPublicKey: txOut.publicKey, keyImage }));
  for (let index = 2; index < 14; index++) {
    const others = Array.from(
      { length: keyImagesPerBlock },
      (_, i) => new Uint8Array(new Uint32Array(8).fill(index * 1000 + i).buffer),
    );
    ledger.append([], index === 4 ? [txos[0]!.keyImage, ...others] : others);
  }
  ledger.fund(AccountKey.random().defaultSubaddress, [1n]);
  const blocks: ScannedBlock[] = [];
  for await (const block of ledger.blocks(0n, 15n)) blocks.push(block);
  const localLedger: LocalLedger = {
    findBlock: (index) => blocks[Number(index)],
    findSpend: (wanted) =>
      blocks.find(({ keyImages }) => keyImages.some((one) => equalBytes(one, wanted)))?.index,
  };
  return { ledger, txos, blocks, localLedger };
}

describe.each(["an unverified deposit", "an untracked subaddress"])("%s", (trigger) => {
  const isViewOnly = trigger === "an unverified deposit";
  const keys = isViewOnly ? view : account;

  async function setUp(kind: string) {
    const chain = await createChain(isViewOnly ? 0n : UNTRACKED);
    const localLedger = kind === "a local ledger" ? chain.localLedger : undefined;
    const ledger = Object.assign(chain.ledger, { localLedger, spentIn: vi.fn() });
    const store = memoryStore();
    const records = new SealedStore({ store, secret: new Uint8Array(32) });
    const logRecords = kind === "no store" ? undefined : records;
    const open = (stored?: Uint8Array) =>
      openSource(ledger, { account: keys, subaddresses: [], gapLimit: 1n, stored, logRecords });
    const learn = async (source: AccountSource) => {
      if (isViewOnly) return source.verify!(chain.txos, undefined);
      source.lookAt(UNTRACKED);
      await source.sync({});
    };
    return { ...chain, ledger, store, records, open, learn };
  }

  describe.each(["a local ledger", "a store", "no store"])("with %s", (kind) => {
    test.each(["a new state", "a state with the whole log"])(
      "%s stays small and finds the spend",
      async (start) => {
        const { ledger, blocks, store, open, learn } = await setUp(kind);
        const initial = new WalletState(keys, [], 1n);
        if (start !== "a new state") for (const block of blocks) initial.apply(block);
        const first = open(joinPieces(initial.storedPieces()));
        await first.sync({});
        expect(joinPieces(first.storedPieces()).length).toBeLessThan(
          kind === "a local ledger" ? 2000 : 68_000,
        );
        expect(decodeStoredState(view, joinPieces(first.storedPieces())).firstUnlogged).toBe(2n);
        expect(await store.names("")).toHaveLength(kind === "a store" ? 5 : 0);

        const source = open(joinPieces(first.storedPieces()));
        await source.sync({});
        const reads = vi.spyOn(ledger, "blocks");
        const seen: unknown[] = [];
        source.outputs.watch(({ state, output }) => state === "owned" && seen.push(output));
        await learn(source);
        expect(seen).toMatchObject(EXPECTED);
        expect(reads.mock.calls).toEqual(kind === "no store" ? [[0n, 15n]] : []);
        expect(ledger.spentIn).not.toHaveBeenCalled();
        expect(await store.names("")).toEqual([]);
      },
    );
  });

  test("a standalone state completes the log of a wallet's state", async () => {
    const { ledger, txos, open } = await setUp("a local ledger");
    const source = open();
    await source.sync({});
    const state = new WalletState(keys, [UNTRACKED], 1n, joinPieces(source.storedPieces()));
    expect(await state.completeKeyImageLog({ blocks: (start) => ledger.blocks(start, 3n) })).toBe(3n);
    expect(state.hasCompleteLog).toBe(false);
    expect(await state.completeKeyImageLog(ledger)).toBeUndefined();
    expect(state.hasCompleteLog).toBe(true);
    if (isViewOnly) state.verify(txos);
    expect(state.outputs).toMatchObject(EXPECTED);
  });

  test.each(["deleted", "replaced"])("a %s chunk does not hide the spend", async (damage) => {
    const { records, open, learn } = await setUp("a store");
    const source = open();
    await source.sync({});
    const other = await records.get("key-images", "0");
    await records.update("key-images", "1", () => (damage === "deleted" ? undefined : other));
    await learn(source);
    expect(source.outputs.outputs).toMatchObject(EXPECTED);
  });

  test("outputs stay unverified across a restart if the blocks cannot be read", async () => {
    const { ledger, blocks, open, learn } = await setUp("no store");
    const source = open();
    await source.sync({});
    vi.spyOn(ledger, "blocks").mockImplementationOnce(async function* () {
      yield* blocks.filter(({ index }) => index !== 4n);
    });
    await expect(learn(source)).rejects.toMatchObject({ code: "NodeUnavailable" });
    const reopened = open(joinPieces(source.storedPieces()));
    expect(reopened.outputs.spendable()).toEqual([]);
    expect(reopened.outputs.unverified).toHaveLength(2);
    await learn(reopened);
    expect(reopened.outputs.outputs).toMatchObject(EXPECTED);
  });
});

test.each(["current", "behind", "another chain", "closed"])(
  "tracking a subaddress trusts a local ledger only if it has the scanned blocks: %s",
  async (condition) => {
    const { ledger, blocks, localLedger } = await createChain(UNTRACKED);
    const options = { account, subaddresses: [], gapLimit: 1n, stored: undefined };
    const source = openSource(Object.assign(ledger, { localLedger }), options);
    await source.sync({});
    if (condition === "behind") blocks.length = 3;
    if (condition === "another chain") blocks[14] = { ...blocks[0]!, index: 14n };
    if (condition === "closed") {
      localLedger.findSpend = () => {
        throw new Error("closed");
      };
    }
    source.lookAt(UNTRACKED);
    expect(source.outputs.outputs).toMatchObject(condition === "current" ? EXPECTED : []);
    expect(source.outputs.unverified).toHaveLength(condition === "current" ? 0 : 2);
  },
);

test.each([true, false])(
  "openWallet stores the log only if the store is persistent: %s",
  async (isPersistent) => {
    const { ledger } = await createChain(UNTRACKED);
    const store = isPersistent ? { ...memoryStore() } : memoryStore();
    await using wallet = await openWallet({ account, network: ledger, store });
    await wallet.sync();
    const reads = vi.spyOn(ledger, "blocks");
    wallet.trackSubaddresses(UNTRACKED);
    expect(wallet.snapshot.balance()).toEqual({ total: 0n, spendable: 0n, unverified: 12n });
    expect((await wallet.sync()).balance()).toEqual({ total: 7n, spendable: 7n, unverified: 0n });
    expect(reads).toHaveBeenCalledTimes(isPersistent ? 0 : 1);
  },
);

test("the first sync finds a spend that is missing from an older release's log", async () => {
  const { ledger, blocks } = await createChain(0n, new MemoryLedger(), 1);
  const old = new WalletState(view, [], 1n);
  for (const block of blocks) old.apply(block.index < 6n ? { ...block, keyImages: [] } : block);
  const state = { ...decodeStoredState(view, joinPieces(old.storedPieces())), firstUnlogged: undefined };
  const open = (stored?: Uint8Array) =>
    openSource(ledger, { account, subaddresses: [], gapLimit: 1n, stored });
  const source = open(joinPieces(open(joinPieces(new StateEncoder(view).piecesOf(state))).storedPieces()));
  await source.sync({});
  expect(source.outputs.outputs).toMatchObject(EXPECTED);
});

test("a standalone state rejects key images that its log does not cover", async () => {
  const { ledger, txos } = await createChain(0n);
  const source = openSource(ledger, { account: view, subaddresses: [], gapLimit: 1n, stored: undefined });
  await source.sync({});
  expect(() => new WalletState(view, [], 1n, joinPieces(source.storedPieces())).verify(txos)).toThrow(
    "since block 2",
  );
});

test.each([
  ["a view key", view],
  ["a spend key", account],
])("a scan of Fog's blocks with %s never reports a spent output as unspent", async (_, keys) => {
  const network = await MemoryFogNetwork.create();
  const { txos } = await createChain(UNTRACKED, network, 1);
  const source = network.fog.watchAccount(new WalletState(keys, [], 1n));
  await source.sync({});
  const seen: unknown[] = [];
  source.outputs.watch((one) => one.state === "owned" && seen.push(one.output.spentIn));
  source.lookAt(UNTRACKED);
  await (keys === view ? source.verify!(txos, undefined) : source.sync({}));
  expect(seen).toEqual([4n, undefined]);
});
