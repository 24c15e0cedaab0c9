import { AccountKey } from "@mobilecoin-ts/account";
import { syncTxos } from "@mobilecoin-ts/transaction/offline";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { MemoryLedger } from "../../testing/memory-ledger.ts";
import { keyImageQueriesFor } from "../outputs/unverified-outputs.ts";
import { WalletState } from "./wallet-state.ts";

const account = AccountKey.fromRootEntropy(new Uint8Array(32).fill(7));
const view = account.viewAccountKey();

async function read(ledger: MemoryLedger, state: WalletState): Promise<void> {
  const { blockCount } = await ledger.networkState();
  for await (const block of ledger.blocks(state.blockCount, blockCount)) state.apply(block);
}

/** Returns the key images that a signer would supply for the first few outputs. */
function keyImagesOf(state: WalletState, count?: number) {
  const txos = keyImageQueriesFor(state.unverified.slice(0, count));
  return syncTxos(account, { accountId: new Uint8Array(32), txos }).txos;
}

describe("a view-only state", () => {
  test("finds all outputs, regardless of when key images arrive or when it is stored", async () => {
    const indices = [0n, 50n, 120n, 2000n];
    const step = fc.record({
      index: fc.constantFrom(...indices),
      spends: fc.boolean(),
      reopens: fc.boolean(),
      looksAt: fc.option(fc.constantFrom(...indices)),
      verifies: fc.nat({ max: 2 }),
    });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 8 }), async (steps) => {
        const ledger = new MemoryLedger();
        const owner = new WalletState(account);
        const all = new WalletState(account, indices);
        let viewer = new WalletState(view);
        for (const { index, spends, reopens, looksAt, verifies } of steps) {
          ledger.fund(account.subaddress(index), [1n + index, 2n]);
          await read(ledger, all);
          const [oldest] = all.unspent();
          if (spends && oldest !== undefined) ledger.append([], [oldest.keyImage]);
          for (const state of [owner, all, viewer]) await read(ledger, state);
          if (looksAt !== null) for (const state of [owner, viewer]) state.lookAt(looksAt);
          viewer.verify(keyImagesOf(viewer, verifies));
          if (reopens) viewer = new WalletState(view, [], undefined, viewer.store());
          const found = [...viewer.outputs, ...viewer.unverified].map(({ globalIndex }) => globalIndex);
          expect(found.sort()).toEqual(owner.outputs.map(({ globalIndex }) => globalIndex).sort());
        }
        // A wallet with the spend key verifies the outputs of a view-only state without a signer.
        const opened = new WalletState(account, [], undefined, viewer.store());
        viewer.verify(keyImagesOf(viewer));
        expect([viewer.unverified, opened.unverified]).toEqual([[], []]);
        expect(viewer.outputs).toEqual(owner.outputs);
        expect(opened.outputs).toEqual(owner.outputs);
      }),
      { numRuns: 15 },
    );
  });

  test("accepts no duplicate key images, and none for outputs that it has not found", async () => {
    const ledger = new MemoryLedger();
    ledger.fund(account.defaultSubaddress, [1n, 2n]);
    const state = new WalletState(view);
    await read(ledger, state);
    const [first, second] = keyImagesOf(state);
    const expectedError = expect.objectContaining({ code: "ForeignAnswer" });
    expect(() => state.verify([first!, { ...second!, keyImage: first!.keyImage }])).toThrow(expectedError);
    expect(state.unverified).toHaveLength(2);
    state.verify([{ txOutPublicKey: new Uint8Array(32), keyImage: new Uint8Array(32) }, first!]);
    expect([state.unverified.length, state.outputs.length]).toEqual([1, 1]);
    expect(() => state.verify([{ ...second!, keyImage: first!.keyImage }])).toThrow(expectedError);
  });
});
