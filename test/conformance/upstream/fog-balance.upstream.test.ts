// The scenario's lagging servers, restarts and ingress key rotation are not replayed.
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
import { describe, expect, test } from "vitest";
import { readBalanceScenario } from "./balance-scenario.ts";

const accounts = [1, 2, 3, 4, 5].map((byte) => AccountKey.fromRootEntropy(new Uint8Array(32).fill(byte)));

function createCredit(view: MemoryView, account: AccountKey, value: bigint) {
  const recipient = account.defaultSubaddress;
  const { txOut, sharedSecret } = createTxOut({
    blockVersion: blockVersion(4),
    amount: { value, tokenId: 0n },
    recipient,
    eFogHint: encryptFogHint(view.ingressPublicKey, recipient),
  });
  const privateKey = recoverOnetimePrivateKey(sharedSecret, account.subaddressSpendPrivateKey(0n));
  return { txOut, keyImage: keyImageOf(privateKey) };
}

describe("Our Fog client computes the 55 balances of the reference's 11-block conformance scenario, on in-memory servers", () => {
  const blocks = readBalanceScenario();

  test("the scenario has 11 blocks and 55 balances", () => {
    expect(blocks).toHaveLength(11);
    expect(blocks.flatMap(({ balances }) => balances)).toHaveLength(55);
  });

  test.each([
    { name: "clients that follow every block", isRestarted: false },
    { name: "clients that start from scratch after every block", isRestarted: true },
  ])("$name", async ({ isRestarted }) => {
    const view = new MemoryView();
    const ledger = new MemoryLedgerService();
    const openClients = () =>
      accounts.map((account) => new FogAccount({ account, queryView: view.query, ledger: ledger.client }));
    // The origin block contains no outputs for these accounts.
    view.append([]);
    ledger.append([]);
    const keyImages: Uint8Array[][] = [[]];

    let clients = openClients();
    for (const { index, credits, spends, balances } of blocks) {
      const paid = credits.map(({ account, amount }) =>
        createCredit(view, accounts[account]!, BigInt(amount)),
      );
      const outputs = paid.map(({ txOut }) => txOut);
      view.append(outputs);
      ledger.append(
        outputs,
        spends.map(({ block, position }) => keyImages[block]![position]!),
      );
      keyImages.push(paid.map(({ keyImage }) => keyImage));

      if (isRestarted) clients = openClients();
      const snapshots = await Promise.all(clients.map((client) => client.sync()));
      expect(snapshots.map((snapshot) => [snapshot.blockCount, balancesOf(snapshot).get(0n) ?? 0n])).toEqual(
        balances.map((balance) => [BigInt(index + 1), balance]),
      );
    }
  });
});
