import { AccountKey } from "@mobilecoin-ts/account";
import { systemRandom } from "@mobilecoin-ts/curve";
import { LocalRingSigner, signUnsignedTx, syncTxos } from "@mobilecoin-ts/transaction/offline";
import { expect, test } from "vitest";
import { inStep, ledgerOfStrangers, MOB, testEngine } from "../testing/test-engine.ts";

test("a view-only account finds funds, builds a payment, and submits it once it is signed", async () => {
  const owner = AccountKey.random();
  const network = ledgerOfStrangers();
  network.fund(owner.defaultSubaddress, [MOB, 2n * MOB]);
  await using engine = await testEngine({ network });
  const account = await engine.importAccount({ viewAccountKey: owner.viewAccountKey() });
  await inStep(engine, network);
  const balance = () => account.balances().get(0n);
  expect(balance()).toMatchObject({ unverified: 3n * MOB, unspent: 0n });
  const payees = [{ to: AccountKey.random().defaultSubaddress, amount: { value: MOB, tokenId: 0n } }];
  await expect(account.pay({ payees })).rejects.toMatchObject({ code: "ViewOnly" });

  const { txos } = syncTxos(owner, { accountId: new Uint8Array(32), txos: account.unsyncedTxos() });
  await account.acceptKeyImages(txos);
  expect(balance()).toMatchObject({ unverified: 0n, unspent: 3n * MOB });
  expect(account.unsyncedTxos()).toEqual([]);

  const { log, unsigned } = await account.build({ payees });
  expect(log.status).toBe("built");
  const tx = signUnsignedTx(unsigned!, { signer: new LocalRingSigner(owner), random: systemRandom });
  expect(await account.acceptSigned(log.id, tx)).toMatchObject({ status: "signed" });
  await account.submit(log.id);
  await inStep(engine, network);
  while ((await engine.reads.transactionLog(log.id)).status === "pending")
    await new Promise((resolve) => setTimeout(resolve, 5));
  expect(await engine.reads.transactionLog(log.id)).toMatchObject({ status: "succeeded" });
  expect(balance()).toMatchObject({ secreted: MOB });
});
