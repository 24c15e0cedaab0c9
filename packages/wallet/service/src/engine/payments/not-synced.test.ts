import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import type { ServiceAccount } from "../../model/engine.ts";
import { memoryDatabase } from "../../testing/test-database.ts";
import {
  createLocalBareSigner,
  ledgerOfStrangers,
  MOB,
  synced,
  testEngine,
  verifyingEngine,
} from "../../testing/test-engine.ts";
import { appendOtherSpends, VerifiedView } from "../../testing/verified-view.ts";

const accountKey = AccountKey.random();
const to = AccountKey.random().defaultSubaddress;
const LATE_ADDRESS = 1042n;
const order = (value: bigint) => ({ payees: [{ to, amount: { value, tokenId: 0n } }] });
const sweep = { to, tokenId: 0n };

const CALLS: Readonly<Record<string, (account: ServiceAccount) => Promise<unknown>>> = {
  "a payment": (account) => account.pay(order(MOB)),
  "a build": (account) => account.build(order(MOB)),
  "a mobilecoind payment": (account) => account.syncFunds(order(MOB)),
  "a sweep": (account) => account.sweep(sweep),
  "a sweep's quote": (account) => account.quoteSweep(sweep),
};

test("a call that needs an unchecked output names the scan, and succeeds after it", async () => {
  const ledger = ledgerOfStrangers(12);
  ledger.fund(accountKey.subaddress(LATE_ADDRESS), [30n * MOB]);
  appendOtherSpends(ledger);
  appendOtherSpends(ledger);
  const network = new VerifiedView(ledger);
  const options = { network, database: memoryDatabase(), signerFor: createLocalBareSigner };
  const importer = await verifyingEngine(options);
  const { id } = await importer.importAccount({ accountKey });
  await synced(importer, ledger);
  // The restart empties the cache of blocks.
  await importer.close();
  await using engine = await verifyingEngine(options);
  const account = engine.account(id);
  network.pauseAt(2n);
  await account.assignAddress("", LATE_ADDRESS);
  await expect.poll(() => network.isWaiting).toBe(true);

  for (const [name, call] of Object.entries(CALLS)) {
    await expect(call(account), name).rejects.toMatchObject({
      code: "NotSynced",
      retryable: true,
      message: expect.stringMatching(/^(?!.*behind).*the scan that checks .* is at block 2 of/),
    });
  }

  network.pauseAt();
  await expect.poll(() => account.balances().get(0n)?.unspent).toBe(30n * MOB);
  await account.pay(order(MOB));
  expect(ledger.proposed).toHaveLength(1);
});

test.for([
  ["too small", 30n, "the ledger is behind the network (the wallet has synced only 2 of 5 blocks)"],
  ["fragmented", 17n, "3 block(s) behind the network, and the funds found so far are in too many outputs"],
] as const)("a lagging account whose funds are %s reports its lag", async ([, mob, problem]) => {
  const network = ledgerOfStrangers(12);
  network.fund(accountKey.defaultSubaddress, Array<bigint>(18).fill(MOB));
  await using engine = await testEngine({ network, signerFor: createLocalBareSigner });
  const account = await engine.importAccount({ accountKey });
  await synced(engine, network);
  const state = await network.networkState();
  Object.assign(network, {
    heights: async () => state,
    networkState: async () => ({ ...state, blockCount: state.blockCount + 3n }),
  });

  await expect(account.pay({ ...order(mob * MOB), idempotencyKey: "order-1" })).rejects.toMatchObject({
    code: "NotSynced",
    retryable: true,
    message: expect.stringContaining(problem),
  });
});
