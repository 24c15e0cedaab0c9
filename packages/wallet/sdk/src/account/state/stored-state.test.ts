import { readFileSync } from "node:fs";
import { AccountKey } from "@mobilecoin-ts/account";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { memoryStore } from "../../store/memory-store.ts";
import { openSource } from "../../sync/open-source.ts";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import { MemoryLedger } from "../../testing/memory-ledger.ts";
import { openWallet } from "../../wallet/open-wallet.ts";
import { joinPieces } from "./stored-state.ts";
import { WalletState } from "./wallet-state.ts";

const account = AccountKey.fromRootEntropy(new Uint8Array(32).fill(7));
const stranger = AccountKey.fromRootEntropy(new Uint8Array(32).fill(8));

describe("a stored wallet state", () => {
  test("resumes as if it had never been closed, including for subaddresses that are tracked later", async () => {
    const indices = [0n, 50n, 120n, 240n, 2000n];
    const step = fc.record({
      index: fc.constantFrom(...indices),
      spends: fc.boolean(),
      reopens: fc.boolean(),
      looksAt: fc.option(fc.constantFrom(...indices)),
    });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 8 }), async (steps) => {
        const ledger = new MemoryLedger();
        await using tracking = await openWallet({ account, network: ledger, subaddresses: indices });
        await using steady = await openWallet({ account, network: ledger });
        const store = memoryStore();
        let wallet = await openWallet({ account, network: ledger, store });
        for (const { index, spends, reopens, looksAt } of steps) {
          ledger.fund(account.subaddress(index), [1n + index], index);
          await tracking.sync();
          const [oldest] = tracking.snapshot.outputs.filter(({ spentIn }) => spentIn === undefined);
          if (spends && oldest !== undefined) ledger.append([], [oldest.keyImage]);
          await Promise.all([steady.sync(), wallet.sync()]);
          if (reopens) {
            await wallet.close();
            wallet = await openWallet({ account, network: ledger, store });
          }
          if (looksAt !== null) for (const one of [steady, wallet]) one.trackSubaddresses(looksAt);
          expect(wallet.snapshot.outputs).toEqual(steady.snapshot.outputs);
          expect(wallet.blockCount).toBe(steady.blockCount);
        }
        await wallet.close();
      }),
      { numRuns: 10 },
    );
  });

  test("retains explicitly tracked subaddresses", () => {
    const requested = new WalletState(account, [
      { from: 0n, to: 10_000_000n },
      { from: 10_000_000n, to: 11_000_000n },
    ]);
    expect(new WalletState(account, [], undefined, requested.store()).store()).toEqual(requested.store());
  });

  test("cannot resume on another network's ledger", async () => {
    const [ledger, other] = [new MemoryLedger(), new MemoryLedger()];
    for (const one of [ledger, other]) one.fund(stranger.defaultSubaddress, [1n]);
    const options = { account, subaddresses: [], gapLimit: undefined };
    const source = openSource(ledger, { ...options, stored: undefined });
    await source.sync({});
    const mismatched = openSource(other, { ...options, stored: joinPieces(source.storedPieces()) });
    await expect(mismatched.sync({})).rejects.toMatchObject({ code: "StoredState" });
  });

  test("is rejected if it belongs to another account or is damaged", () => {
    const stored = new WalletState(account).store();
    expect(new WalletState(account.withFog(undefined), [], undefined, stored).blockCount).toBe(0n);
    const expectedError = expect.objectContaining({ code: "StoredState" });
    for (const bytes of [stored.subarray(0, -1), new Uint8Array([8, 18]), new Uint8Array(0)]) {
      expect(() => new WalletState(account, [], undefined, bytes)).toThrow(expectedError);
    }
    expect(() => new WalletState(stranger, [], undefined, stored)).toThrow(expectedError);
  });
});

// Release 0.2 stored these after five blocks: 1 and 2 paid to subaddress 0, a lock, 4 paid to the untracked
// subaddress 5000, and the spending of the first output.
const released: Record<string, string> = JSON.parse(
  readFileSync(new URL("../../testing/states-0.2.json", import.meta.url), "utf8"),
);
const releasedBytes = (name: string) => new Uint8Array(Buffer.from(released[name] ?? "", "base64"));

test.each(["ledger", "viewOnly", "fog"])("the %s state of release 0.2 is migrated", async (name) => {
  const network = await MemoryFogNetwork.create();
  const open = (stored: Uint8Array | undefined) =>
    openSource(name === "fog" ? network.fog : network, {
      account,
      subaddresses: [],
      gapLimit: undefined,
      stored,
    });
  const migrated = open(releasedBytes(name));
  for (const { outputs } of [migrated, open(joinPieces(migrated.storedPieces()))]) {
    expect(outputs.blockCount).toBe(5n);
    expect(outputs.coverage.kind).toBe(name === "fog" ? "fogOnly" : "allBlocks");
    expect(outputs.outputs.map(({ amount, spentIn }) => [amount.value, spentIn])).toEqual([
      [1n, 4n],
      [2n, undefined],
    ]);
    expect(outputs.blockOf(releasedBytes("lock"))).toBe(2n);
    expect([3n, 4n, 5n].map((block) => outputs.maySpendIn(block))).toEqual([false, true, true]);
    expect([...outputs.changeSpendKeys()]).toHaveLength(2);
  }
});
