import { AccountKey } from "@mobilecoin-ts/account";
import { blockVersion, createTxOut, fakeFogHint } from "@mobilecoin-ts/transaction";
import { expect } from "vitest";
import { MemoryLedger } from "../../testing/memory-ledger.ts";
import { openWallet } from "../../wallet/open-wallet.ts";
import type { NativeWallet } from "../open-wallet.ts";

export const MOB = 10n ** 12n;
const FEE = 400_000_000n;

/** Alice's account. */
export const account = { rootEntropy: new Uint8Array(32).fill(1) };
const alice = AccountKey.fromRootEntropy(account.rootEntropy);
const bob = AccountKey.random();
export const invoice = { to: bob.defaultSubaddress, amount: MOB };

const outputs = [alice, alice, ...Array<AccountKey>(24).fill(AccountKey.random())].map(
  ({ defaultSubaddress: recipient }) =>
    createTxOut({
      ...{ blockVersion: blockVersion(4), recipient, eFogHint: fakeFogHint() },
      amount: { value: 3n * MOB, tokenId: 0n },
    }).txOut,
);

/** Returns a ledger in which Alice has two outputs of 3 MOB, so that she could pay the invoice twice. */
export function fundedLedger(): MemoryLedger {
  const ledger = new MemoryLedger();
  ledger.append(outputs);
  return ledger;
}

/** Checks that Bob has been paid exactly `count` times and cannot be paid again, and that Alice has nothing reserved. */
export async function expectPaid(ledger: MemoryLedger, wallet: NativeWallet, count = 1n): Promise<void> {
  await using recipient = await openWallet({ account: bob, network: ledger });
  await recipient.sync();
  expect(recipient.snapshot.balance().total).toBe(count * MOB);
  expect(ledger.proposed.filter((tx) => ledger.refusalOf(tx) === undefined)).toEqual([]);
  const total = 6n * MOB - count * (MOB + FEE);
  expect((await wallet.sync()).balance()).toEqual({ total, spendable: total, unverified: 0n });
  expect(wallet.openPayments).toEqual([]);
}
