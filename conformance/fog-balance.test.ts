import { AccountKey } from "@mobilecoin-ts/account";
import { balancesOf, FogAccount } from "@mobilecoin-ts/fog/client";
import { MemoryLedgerService, MemoryView } from "@mobilecoin-ts/fog/testing";
import {
  blockVersion,
  createTxOut,
  encryptFogHint,
  keyImageOf,
  recoverOnetimePrivateKey,
} from "@mobilecoin-ts/transaction";
import { expect, test } from "vitest";
import { describeVectors, loadVectors } from "./vectors.ts";

interface Row {
  readonly name: string;
  readonly blocks: readonly {
    readonly block_index: string;
    readonly credits: readonly { readonly account: number; readonly amount: string }[];
    /** Refers to credits in earlier blocks by their position. */
    readonly spends: readonly { readonly block_index: string; readonly credit: number }[];
  }[];
  readonly block_count: string;
  readonly balances: readonly string[];
}

const accounts = [1, 2, 3, 4, 5].map((byte) => AccountKey.fromRootEntropy(new Uint8Array(32).fill(byte)));

describeVectors("fog_balance", () => {
  test.each(loadVectors<Row>("fog_balance/balances.jsonl"))("$name", async (row) => {
    const view = new MemoryView();
    const ledger = new MemoryLedgerService();
    const credit = (account: AccountKey, value: bigint) => {
      const recipient = account.defaultSubaddress;
      const eFogHint = encryptFogHint(view.ingressPublicKey, recipient);
      const amount = { value, tokenId: 0n };
      const { txOut, sharedSecret } = createTxOut({
        blockVersion: blockVersion(4),
        amount,
        recipient,
        eFogHint,
      });
      const privateKey = recoverOnetimePrivateKey(sharedSecret, account.subaddressSpendPrivateKey(0n));
      return { txOut, keyImage: keyImageOf(privateKey) };
    };
    // The origin block contains no outputs for these accounts.
    view.append([]);
    ledger.append([]);
    const keyImages = new Map<string, readonly Uint8Array[]>();
    for (const { block_index, credits, spends } of row.blocks) {
      const paid = credits.map(({ account, amount }) => credit(accounts[account]!, BigInt(amount)));
      const outputs = paid.map(({ txOut }) => txOut);
      view.append(outputs);
      ledger.append(
        outputs,
        spends.map((spent) => keyImages.get(spent.block_index)![spent.credit]!),
      );
      keyImages.set(
        block_index,
        paid.map(({ keyImage }) => keyImage),
      );
    }
    const snapshots = await Promise.all(
      accounts.map((account) =>
        new FogAccount({ account, queryView: view.query, ledger: ledger.client }).sync(),
      ),
    );
    expect(snapshots.map(({ blockCount }) => blockCount)).toEqual(
      accounts.map(() => BigInt(row.block_count)),
    );
    expect(snapshots.map((snapshot) => balancesOf(snapshot).get(0n) ?? 0n)).toEqual(row.balances.map(BigInt));
  });
});
