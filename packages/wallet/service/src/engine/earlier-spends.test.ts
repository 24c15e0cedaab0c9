import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import { MerkleFrontier, makeChildBlock, makeOriginBlock } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { type NetworkState, type ProposeOutcome, WalletState } from "@mobilecoin-ts/sdk";
import { StoreAccess } from "@mobilecoin-ts/sdk/files";
import { blockVersion, createTxOut, fakeFogHint, txOutMerkleLeaf } from "@mobilecoin-ts/transaction";
import { expect, test, vi } from "vitest";
import { memoryDatabase } from "../testing/test-database.ts";
import { FEE, ledgerOfStrangers, MOB, synced, testEngine } from "../testing/test-engine.ts";
import { openEngineOn } from "./open-engine.ts";

const owner = AccountKey.fromRootEntropy(new Uint8Array(32).fill(7));
const UNTRACKED = 5000n;
const SETTLED = { orphaned: 0n, unverified: 0n, spent: MOB, unspent: 2n * MOB };

const outputs = [MOB, 2n * MOB].map((value) => createOutput(owner, value));
const state = new WalletState(owner, [UNTRACKED], 0n);
state.apply({ index: 0n, firstTxOutIndex: 0n, outputs, keyImages: [], signedAt: undefined });
const txos = state.unspent().map(({ txOut, keyImage }) => ({ txOutPublicKey: txOut.publicKey, keyImage }));

function createOutput(account: AccountKey, value: bigint) {
  return createTxOut({
    blockVersion: blockVersion(0),
    amount: { value, tokenId: 0n },
    recipient: account.subaddress(UNTRACKED),
    eFogHint: fakeFogHint(),
  }).txOut;
}

class DiskLedger extends StoreAccess {
  readonly store = LedgerStore.open(mkdtempSync(join(tmpdir(), "earlier-spends-")), { create: true });

  async networkState(): Promise<NetworkState> {
    return { ...(await this.heights()), blockVersion: 3, minimumFees: new Map([[0n, FEE]]) };
  }

  async propose(): Promise<ProposeOutcome> {
    throw new Error("this test makes no payments");
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.store.close();
    rmSync(this.store.folder, { recursive: true });
  }
}

test.each([
  ["a view-only account", { viewAccountKey: owner.viewAccountKey() }],
  ["an account with a spend key", { accountKey: owner }],
])("%s looks earlier spends up in the service's ledger", async (_, keys) => {
  await using network = new DiskLedger();
  const origin = makeOriginBlock(outputs);
  const tree = MerkleFrontier.at(0n, () => new Uint8Array(32));
  for (const output of outputs) tree.push(txOutMerkleLeaf(output));
  const contents = {
    ...origin.contents,
    outputs: [createOutput(AccountKey.random(), 1n)],
    keyImages: [txos[0]!.keyImage],
  };
  const block = makeChildBlock(origin.block, blockVersion(0), contents, tree.rootElement());
  for (const data of [origin, { block, contents }])
    network.store.appendBlock({ ...data, signature: undefined, metadata: undefined });
  await using engine = await openEngineOn(memoryDatabase(), {
    network,
    passphrase: "",
    scryptCostLog2: 4,
    pollInterval: 5,
  });
  const account = await engine.importAccount(keys);
  await expect.poll(() => account.nextBlockIndex).toBe(2n);
  const lookups = vi.spyOn(network.localLedger, "findSpend");
  await account.assignAddress("", UNTRACKED);
  if ("viewAccountKey" in keys) await account.acceptKeyImages(txos);
  expect(account.balances().get(0n)).toMatchObject(SETTLED);
  expect(lookups).toHaveBeenCalledTimes(2);
});

test("over a custom ledger, earlier outputs are not spendable until a sync has checked them", async () => {
  const network = ledgerOfStrangers(1);
  network.append(outputs);
  network.append([], [txos[0]!.keyImage]);
  network.append(
    [],
    Array.from({ length: 2048 }, (_, i) => new Uint8Array(new Uint32Array(8).fill(i).buffer)),
  );
  await using engine = await testEngine({ network });
  const account = await engine.importAccount({ accountKey: owner });
  await synced(engine, network);
  const outage = vi.spyOn(network, "networkState").mockRejectedValue(new Error("offline"));
  await account.assignAddress("", UNTRACKED);
  expect(account.balances().get(0n)).toMatchObject({ unverified: 3n * MOB, unspent: 0n, maxSpendable: 0n });
  outage.mockRestore();
  await expect.poll(() => account.balances().get(0n)).toMatchObject(SETTLED);
});
