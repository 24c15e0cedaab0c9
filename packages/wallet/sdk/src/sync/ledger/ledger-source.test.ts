import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import { WalletState } from "../../account/state/wallet-state.ts";
import { MemoryLedger } from "../../testing/memory-ledger.ts";
import { LedgerSource } from "./ledger-source.ts";

const account = AccountKey.random();

function openSource(ledger: MemoryLedger, subaddresses = 1n): LedgerSource {
  const state = new WalletState(account, [{ from: 0n, to: subaddresses }], 0n);
  return new LedgerSource(ledger, state, account.viewPrivateKey);
}

test("a shared block is applied only after a sync has checked the ledger, and only in order", async () => {
  const ledger = new MemoryLedger();
  const source = openSource(ledger);
  const apply = async (index: bigint) => {
    const [block] = await Array.fromAsync(ledger.blocks(index, index + 1n));
    return source.applyBlock(block!, await ledger.networkState());
  };
  ledger.append([]);
  expect(await apply(0n)).toBe(false);
  await source.sync({});
  for (let i = 0; i < 2; i++) ledger.append([]);
  expect([await apply(2n), await apply(1n), await apply(1n)]).toEqual([false, true, false]);
  expect(source.outputs.blockCount).toBe(2n);
});

test("finding an output among many subaddresses lets other tasks run", async () => {
  const ledger = new MemoryLedger();
  ledger.fund(account.subaddress(4_999n), [5n]);
  const source = openSource(ledger, 5_000n);
  let turns = 0;
  const timer = setInterval(() => turns++);
  await source.sync({}).finally(() => clearInterval(timer));
  expect(source.outputs.unspent()).toMatchObject([{ subaddressIndex: 4_999n }]);
  expect(turns).toBeGreaterThan(2);
});
