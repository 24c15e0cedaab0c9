import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import type { AccountSource } from "../../account/account-source.ts";
import { joinPieces } from "../../account/state/stored-state.ts";
import { WalletState } from "../../account/state/wallet-state.ts";
import type { AccountKeys } from "../../signing/account-keys.ts";
import { MemoryLedger } from "../../testing/memory-ledger.ts";
import { openSource } from "../open-source.ts";

const account = AccountKey.fromRootEntropy(new Uint8Array(32).fill(7));
const view = account.viewAccountKey();
const stranger = AccountKey.random().defaultSubaddress;
const ADDRESSES = [5000n, 5001n, 5002n];

/**
 * Builds 12 blocks, of which only the last two stay in the log. Blocks 1 to 3 pay one address each.
 *
 * @param spends The position of the output that each block spends.
 */
async function setUp(spends: Readonly<Record<number, number>> = {}) {
  const chain = new MemoryLedger();
  chain.fund(stranger, [1n]);
  for (const index of ADDRESSES) chain.fund(account.subaddress(index), [index]);
  const owner = new WalletState(account, ADDRESSES, 0n);
  for await (const block of chain.blocks(0n, 4n)) owner.apply(block);
  const txos = owner.unspent().map(({ txOut, keyImage }) => ({ txOutPublicKey: txOut.publicKey, keyImage }));
  for (let index = 4; index < 12; index++) {
    const others = Array.from(
      { length: index === 9 ? 2048 : 1 },
      (_, i) => new Uint8Array(new Uint32Array(8).fill(index * 10_000 + i).buffer),
    );
    const spent = txos[spends[index] ?? -1];
    chain.append([], spent === undefined ? others : [...others, spent.keyImage]);
  }

  const archive = { reads: [] as bigint[], missing: -1n, onRead: (_index: bigint) => {} };
  const blocks = chain.blocks.bind(chain);
  const ledger = Object.assign(chain, {
    verifiesBlocks: true,
    readOriginKey: async () => undefined,
    async *blocks(from: bigint, to: bigint) {
      for await (const block of blocks(from, to)) {
        archive.reads.push(block.index);
        archive.onRead(block.index);
        if (block.index !== archive.missing) yield block;
      }
    },
  });
  const open = async (keys: AccountKeys = account, stored?: Uint8Array, firstBlock?: bigint) => {
    const subaddresses = keys === view ? ADDRESSES : [];
    const source = openSource(ledger, {
      account: keys,
      subaddresses,
      gapLimit: 0n,
      stored,
      firstBlock,
      scansInBackground: true,
    });
    await source.sync({});
    archive.reads.length = 0;
    return source;
  };
  return { ledger, archive, txos, open };
}

async function scan(source: AccountSource, firstBlock?: bigint): Promise<void> {
  await (await source.prepareRepair!({ firstBlock }))(undefined);
}

const listSpends = ({ outputs }: AccountSource) => outputs.outputs.map(({ spentIn }) => spentIn);

test.for([
  ["the first block that the scan reads", 4, [4n]],
  ["the last block that the log lacks", 9, [4n, 5n, 6n, 7n, 8n, 9n]],
  ["the first logged block", 10, []],
  ["no block", undefined, [4n, 5n, 6n, 7n, 8n, 9n]],
] as const)("an old output is unverified until its check finds a spend in %s", async ([, spentIn, reads]) => {
  const { archive, open } = await setUp(spentIn === undefined ? {} : { [spentIn]: 2 });
  const source = await open();
  source.lookAt(5002n);
  expect(source.outputs.spendChecks.size).toBe(reads.length > 0 ? 1 : 0);
  await source.sync({});
  expect(source.outputs.spendable()).toEqual([]);
  expect(archive.reads.filter((index) => index > 0n && index < 11n)).toEqual([]);
  archive.reads.length = 0;
  await scan(source);
  expect(listSpends(source)).toEqual([spentIn && BigInt(spentIn)]);
  expect(source.outputs.unverified).toEqual([]);
  expect(archive.reads).toEqual(reads);
});

test("a key image needs no scan if the log has every block after its output", async () => {
  const { ledger, open } = await setUp();
  ledger.fund(account.subaddress(5000n), [1n]);
  const source = await open(view);
  (source.outputs as WalletState).dropKeyImageLog();
  const txOutPublicKey = source.outputs.unverified.at(-1)!.txOut.publicKey;
  await source.verify!([{ txOutPublicKey, keyImage: new Uint8Array(32).fill(9) }], undefined);
  expect(source.outputs.spendable()).toHaveLength(1);
});

test("a request joins the pass, and needs a second one only if it starts behind it", async () => {
  const { archive, open } = await setUp({ 4: 0 });
  const source = await open();
  source.lookAt(5001n);
  archive.onRead = (index) => {
    if (index === 4n) source.lookAt(5002n);
    if (index === 5n) source.lookAt(5000n);
  };
  await scan(source);
  expect(archive.reads).toEqual([3n, 4n, 5n, 6n, 7n, 8n, 9n, 2n, 3n, 4n]);
  expect(listSpends(source)).toEqual([4n, undefined, undefined]);
});

test("a gap finishes no check, and a restart continues at the gap", async () => {
  const { archive, open } = await setUp({ 7: 1 });
  const source = await open();
  source.lookAt(5001n);
  archive.onRead = (index) => index === 5n && source.lookAt(5000n);
  archive.missing = 7n;
  await expect(scan(source)).rejects.toThrow("block 7");
  expect(source.outputs.spendChecks.position).toBe(7n);

  archive.missing = -1n;
  const reopened = await open(account, joinPieces(source.storedPieces()));
  expect(reopened.outputs.spendChecks.list().map(({ next }) => next)).toEqual([7n, 2n]);
  expect(reopened.outputs.spendChecks.findRange()).toEqual({ from: 2n, to: 10n });
  expect(reopened.outputs.spendable()).toEqual([]);
  await scan(reopened);
  expect(listSpends(reopened)).toEqual([undefined, 7n]);
});

test("a sync finds the spend of an output that is being checked", async () => {
  const { ledger, txos, open } = await setUp();
  const source = await open();
  source.lookAt({ from: 5000n, to: 5002n });
  const { outputs } = source;
  expect([1n, 2n, 12n].map((index) => outputs.awaitsSpendIn(index))).toEqual([false, true, true]);
  ledger.append([], [txos[0]!.keyImage]);
  await source.sync({});
  expect(listSpends(source)).toEqual([12n]);
  expect(outputs.spendChecks.hasKeyImage(txos[0]!.keyImage)).toBe(false);
  expect([11n, 12n].map((index) => outputs.awaitsSpendIn(index))).toEqual([true, false]);
  expect([0n, 1n].map((tokenId) => outputs.listChecking(tokenId).length)).toEqual([1, 0]);
});

test("a signer's key images are checked once, and survive a restart", async () => {
  const { txos, open } = await setUp({ 6: 0, 11: 2 });
  const source = await open(view);
  await source.verify!([txos[0]!, txos[2]!], undefined);
  await source.verify!([txos[0]!], undefined);
  for (const { keyImage } of [txos[0]!, txos[2]!])
    await expect(source.verify!([{ ...txos[1]!, keyImage }], undefined)).rejects.toMatchObject({
      code: "ForeignAnswer",
    });

  const reopened = await open(view, joinPieces(source.storedPieces()));
  expect(reopened.outputs.listUnsigned().map(({ subaddressIndex }) => subaddressIndex)).toEqual([5001n]);
  expect(reopened.outputs.awaitsSpendIn(2n)).toBe(true);
  await scan(reopened);
  expect(listSpends(reopened)).toEqual([6n, 11n]);
  // Another source would not pass its blocks' key images to the checks.
  expect(new WalletState(view, [], 0n, joinPieces(source.storedPieces())).spendChecks.size).toBe(0);
});

test("checks share the scan that completes an import", async () => {
  const { ledger, archive, txos, open } = await setUp({ 5: 1, 8: 0 });
  const source = await open(account, undefined, 2n);
  source.lookAt(5001n);
  // The account has not applied this block yet.
  ledger.append([], [txos[2]!.keyImage]);
  archive.onRead = (index) => index === 6n && source.lookAt({ from: 5000n, to: 5003n });
  await scan(source, 0n);
  expect(archive.reads.filter((index) => index === 6n)).toHaveLength(1);
  expect(listSpends(source)).toEqual([5n]);
  await source.sync({});
  await scan(source, 0n);
  expect(listSpends(source)).toEqual([8n, 5n, 12n]);
});
