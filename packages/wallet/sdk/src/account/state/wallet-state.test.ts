import { AccountKey, CHANGE_SUBADDRESS, type PublicAddress } from "@mobilecoin-ts/account";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { MemoryLedger } from "../../testing/memory-ledger.ts";
import { WalletState } from "./wallet-state.ts";

const account = AccountKey.fromRootEntropy(new Uint8Array(32).fill(7));
const stranger = AccountKey.fromRootEntropy(new Uint8Array(32).fill(8));

async function read(ledger: MemoryLedger, state = new WalletState(account)): Promise<WalletState> {
  const { blockCount } = await ledger.networkState();
  for await (const block of ledger.blocks(state.blockCount, blockCount)) state.apply(block);
  return state;
}

const received = (state: WalletState) => state.outputs.map(({ subaddressIndex }) => subaddressIndex);

describe("an account's output set", () => {
  test("is retained in one dedicated buffer per output", async () => {
    const ledger = new MemoryLedger();
    ledger.fund(account.subaddress(0n), [1n]);
    const { txOut, blockIndex } = (await read(ledger)).outputs[0]!;
    const { commitment, maskedTokenId } = txOut.maskedAmount!;
    const fields = [
      commitment,
      maskedTokenId,
      txOut.targetKey,
      txOut.publicKey,
      txOut.eFogHint,
      txOut.eMemo!,
    ];
    expect(new Set(fields.map(({ buffer }) => buffer)).size).toBe(1);
    expect(commitment.buffer.byteLength).toBe(fields.reduce((sum, { length }) => sum + length, 0));
    const [block] = await Array.fromAsync(ledger.blocks(blockIndex, blockIndex + 1n));
    expect(block?.outputs).toContainEqual(txOut);
  });

  test("takes the missing outputs and spends from an earlier scan that is resumed and runs ahead", async () => {
    const ledger = new MemoryLedger();
    const indices = [0n, 1n, 2n, 3n, 5000n, 6000n];
    for (const index of indices) ledger.fund(account.subaddress(index), [1n]);
    const keyImages = (await read(ledger, new WalletState(account, indices))).outputs.map(
      (one) => one.keyImage,
    );
    ledger.append([], [keyImages[0]!, keyImages[1]!, keyImages[4]!, keyImages[5]!]);
    // Release 0.8 applied the first output's block, but Fog withheld its spend and the other outputs.
    const released = new WalletState(account);
    for await (const block of ledger.blocks(0n, 1n)) released.apply(block);
    released.moveTo(7n);
    ledger.fund(account.subaddress(4n), [1n]);
    await read(ledger, released);
    ledger.fund(account.subaddress(5n), [1n]);
    ledger.append([], [keyImages[2]!]);
    await read(ledger, released.openEarlierScan(0n));

    const state = new WalletState(account, [5000n], undefined, released.store());
    const scan = new WalletState(account, [], undefined, released.store()).openEarlierScan(0n);
    const lock = { publicKey: new Uint8Array(32).fill(1), blockIndex: 6n, terms: undefined };
    scan.history.addLock(lock);
    await state.addEarlierScan(scan);
    expect(state.blockOf(lock.publicKey)).toBe(6n);
    state.lookAt(6000n);
    const merged = state.store();
    await state.addEarlierScan(scan);
    expect(state.store()).toEqual(merged);
    expect(state.coverage).toEqual({ kind: "allBlocks" });
    expect(received(state)).toEqual([0n, 1n, 2n, 3n, 4n]);
    expect(state.outputs.flatMap(({ spentIn }) => spentIn ?? [])).toEqual([6n, 6n]);
    expect(state.unspent().map((one) => one.subaddressIndex)).toEqual([2n, 3n, 4n]);
    expect(state.unverified.map((one) => one.subaddressIndex)).toEqual([5000n, 6000n]);
  });

  test.for([
    ["full", account],
    ["view-only", account.viewAccountKey()],
  ] as const)("of a %s account takes nothing twice or too early from an earlier scan", async ([, keys]) => {
    const ledger = new MemoryLedger();
    const fund = (value: bigint) => {
      for (const index of [0n, 5000n]) ledger.fund(account.subaddress(index), [value]);
    };
    fund(1n);
    fund(2n);
    const state = await read(ledger, new WalletState(keys, [], undefined, undefined, 2n));
    fund(3n);
    const scan = await read(ledger, state.openEarlierScan(0n));
    const lock = { publicKey: new Uint8Array(32).fill(1), blockIndex: 4n, terms: undefined };
    scan.history.addLock(lock);
    scan.track([{ from: 7000n, to: 7001n }]);
    await state.addEarlierScan(scan);

    const found = [...state.outputs, ...state.unverified, ...state.listUnclaimed()];
    expect(found.map(({ blockIndex }) => blockIndex).sort()).toEqual([0n, 1n, 2n, 3n]);
    expect(state.blockOf(lock.publicKey)).toBeUndefined();
    expect(state.recovery.scan?.()).toEqual([]);
    ledger.fund(account.subaddress(7000n), [1n]);
    await read(ledger, state);
    expect([...state.outputs, ...state.unverified].map((one) => one.subaddressIndex)).toContain(7000n);
    await state.addEarlierScan(await read(ledger, state.openEarlierScan(2n)));
    expect(state.firstBlock).toBe(0n);
  });

  test("covers the first hundred subaddresses, and the hundred after each one that was paid", async () => {
    const ledger = new MemoryLedger();
    for (const index of [99n, 199n, 300n]) ledger.fund(account.subaddress(index), [index]);
    expect(received(await read(ledger))).toEqual([99n, 199n]);
    ledger.fund(account.subaddress(200n), [200n]);
    expect(received(await read(ledger))).toEqual([99n, 199n, 300n, 200n]);
  });

  test("covers explicitly tracked subaddresses, whether they are added early or late", async () => {
    const ledger = new MemoryLedger();
    const indices = [5000n, 99_999n, 2n ** 62n];
    for (const index of indices) ledger.fund(account.subaddress(index), [index]);
    const late = await read(ledger);
    expect(late.outputs).toEqual([]);
    for (const index of indices.toReversed()) late.lookAt(index);
    const early = await read(
      ledger,
      new WalletState(account, [2n ** 62n, { from: 4_900n, to: 5_001n }, 99_999n]),
    );
    expect(received(early)).toEqual(indices);
    expect(late.outputs).toEqual(early.outputs);
    expect([...late.balancesBySubaddress()]).toEqual(indices.map((index) => [index, new Map([[0n, index]])]));
  });

  test("does not depend on the order of payments and spends", async () => {
    const indices = [0n, 50n, 120n, 150n, 240n, 330n, 2000n];
    const index = fc.constantFrom(...indices);
    const blocks = fc.array(fc.record({ index, spends: fc.boolean() }), { maxLength: 8 });
    await fc.assert(
      fc.property(blocks, async (blocks) => {
        const ledger = new MemoryLedger();
        const tracking = new WalletState(account, indices);
        for (const { index, spends } of blocks) {
          ledger.fund(account.subaddress(index), [1n + index]);
          await read(ledger, tracking);
          // Spent by another device, which knows all subaddresses.
          const [oldest] = tracking.unspent();
          if (spends && oldest !== undefined) ledger.append([], [oldest.keyImage]);
        }
        await read(ledger, tracking);
        const restored = await read(ledger);
        const seen = new Set(received(restored));
        expect(restored.outputs).toEqual(
          tracking.outputs.filter(({ subaddressIndex }) => seen.has(subaddressIndex)),
        );
        // The tracked set depends on which subaddresses were paid, not on when.
        const isWithinGapLimit = (at: bigint) =>
          at < 100n || [...seen].some((used) => used < at && at <= used + 100n);
        expect([...new Set(received(tracking))].filter(isWithinGapLimit)).toEqual([...seen]);
      }),
      { numRuns: 30 },
    );
  });

  test("includes every token", async () => {
    const ledger = new MemoryLedger();
    const tokenId = 2n ** 64n - 1n;
    for (const index of [7n, 150n]) ledger.fund(account.subaddress(index), [1n], tokenId);
    expect((await read(ledger, new WalletState(account, [150n]))).balances().get(tokenId)).toBe(2n);
  });

  test("is reported by subaddress, including change", async () => {
    const ledger = new MemoryLedger();
    const fund = (address: PublicAddress, value: bigint, tokenId = 0n) =>
      ledger.fund(address, [value], tokenId);
    fund(account.subaddress(3n), 5n);
    fund(account.subaddress(CHANGE_SUBADDRESS), 1n);
    fund(account.subaddress(3n), 7n, 1n);
    fund(stranger.subaddress(3n), 9n);
    fund(account.subaddress(0n), 2n);
    const state = await read(ledger);
    ledger.append([], [state.outputs.at(-1)!.keyImage]);
    expect([...(await read(ledger, state)).balancesBySubaddress()]).toEqual([
      [0n, new Map()],
      [
        3n,
        new Map([
          [0n, 5n],
          [1n, 7n],
        ]),
      ],
      [CHANGE_SUBADDRESS, new Map([[0n, 1n]])],
    ]);
  });

  test("rejects invalid subaddress ranges", () => {
    for (const wrong of [-1n, 2n ** 64n, { from: 2n, to: 1n }, { from: 0n, to: 10_000_001n }]) {
      expect(() => new WalletState(account, [wrong])).toThrow(RangeError);
    }
  });

  test("applies blocks in order only", () => {
    const block = { index: 1n, firstTxOutIndex: 0n, outputs: [], keyImages: [], signedAt: undefined };
    expect(() => new WalletState(account).apply(block)).toThrow(RangeError);
  });
});
