import { AccountKey } from "@mobilecoin-ts/account";
import { systemClock } from "@mobilecoin-ts/runtime";
import { memoryStore } from "@mobilecoin-ts/sdk";
import { blockVersion, createTxOut, fakeFogHint, formatMemo } from "@mobilecoin-ts/transaction";
import { expect, onTestFinished, test, vi } from "vitest";
import { SubaddressFinder } from "../../../packages/wallet/sdk/src/account/outputs/subaddress-finder.ts";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { openWallet } from "../../../packages/wallet/sdk/src/wallet/open-wallet.ts";
import { invoiceSource } from "../../../packages/wallet/service/src/api/rest/invoices/invoice-source.ts";
import { Invoices } from "../../../packages/wallet/service/src/engine/invoices/invoices.ts";
import { openEngineOn } from "../../../packages/wallet/service/src/engine/open-engine.ts";
import { deriveInvoice } from "../../../packages/wallet/service/src/model/records/invoice-record.ts";
import { memoryDatabase } from "../../../packages/wallet/service/src/testing/test-database.ts";
import {
  createInlineSigner,
  FEE,
  hurriedClock,
  MOB,
  synced,
} from "../../../packages/wallet/service/src/testing/test-engine.ts";
import {
  appendOtherSpends,
  VerifiedView,
} from "../../../packages/wallet/service/src/testing/verified-view.ts";

const PATIENTLY = { timeout: 30_000, interval: 10 };
const SOURCES = ["a ledger", "verified blocks", "Fog"] as const;
const CUSTOMER = AccountKey.random().defaultSubaddress;

/** Opens an empty service for a shop whose lost invoice has 3 MOB unspent, after two more payments were spent. */
async function setUp(source: (typeof SOURCES)[number]) {
  const network = await MemoryFogNetwork.create();
  const hintFor = network.hintFor.bind(network);
  network.hintFor = (address) => (address.fogReportUrl === "" ? fakeFogHint() : hintFor(address));
  network.fund(CUSTOMER, Array<bigint>(40).fill(1n));
  const fog = source === "Fog" ? network.reports.fogAt("insecure-fog://localhost") : undefined;
  const key = AccountKey.random(undefined, fog);
  const index = deriveInvoice({ keys: key, mainAddress: key.defaultSubaddress }, "lost").subaddressIndex;
  const address = key.subaddress(index);

  function payRequest(value: bigint, paymentRequestId = index, recipient = address) {
    const unchecked = new Uint8Array(16);
    const kind = "authenticatedSenderWithPaymentRequestId";
    const { txOut } = createTxOut({
      blockVersion: blockVersion(4),
      amount: { value, tokenId: 0n },
      recipient,
      eFogHint: network.hintFor(recipient),
      memo: () => formatMemo({ kind, senderHash: unchecked, mac: unchecked, paymentRequestId }),
    });
    network.append([txOut]);
  }
  network.fund(address, [MOB, 10n * MOB]);
  payRequest(2n * MOB);
  payRequest(20n * MOB);
  {
    await using wallet = await openWallet({
      account: key,
      network,
      store: memoryStore(),
      subaddresses: [index],
    });
    const large = (await wallet.sync()).unspent.filter(({ amount }) => amount.value >= 10n * MOB);
    network.append(
      [],
      large.map(({ keyImage }) => keyImage),
    );
  }
  if (source === "verified blocks") appendOtherSpends(network);

  const database = memoryDatabase();
  const access = { "a ledger": network, "verified blocks": new VerifiedView(network), Fog: network.fog }[
    source
  ];
  const open = () =>
    openEngineOn(database, {
      passphrase: "correct horse",
      scryptCostLog2: 4,
      pollInterval: 5,
      clock: hurriedClock,
      signerFor: createInlineSigner,
      network: access,
      // As in the recovery procedure.
      invoiceMoves: false,
    });
  const shop = {
    network,
    key,
    index,
    address,
    payRequest,
    engine: await open(),
    account: () => shop.engine.accounts[0]!,
    async scan() {
      await shop.account().recover();
      await expect.poll(() => shop.account().recovery, PATIENTLY).toBeUndefined();
      await synced(shop.engine, network);
    },
    async expectBalance(expected: object) {
      await expect.poll(() => shop.account().balances().get(0n), PATIENTLY).toMatchObject(expected);
      await synced(shop.engine, network);
    },
    async restart() {
      await shop.engine.close();
      shop.engine = await open();
    },
    countDeposits: async () => (await shop.engine.reads.deposits(undefined, 100)).length,
    recreate() {
      const amount = { value: 33n * MOB, tokenId: 0n };
      const terms = {
        accountId: shop.account().id,
        idempotencyKey: "lost",
        amount,
        expiresAt: 4e9,
        reference: "",
      };
      return new Invoices(shop.engine, systemClock).create(terms);
    },
  };
  onTestFinished(() => shop.engine.close());
  return shop;
}

test.for(SOURCES)("with %s, the keys alone find and spend a lost invoice's funds", async (source) => {
  const shop = await setUp(source);
  const { nextSubaddressIndex } = await shop.engine.importAccount({ accountKey: shop.key });
  await shop.scan();
  await shop.expectBalance({ unspent: 3n * MOB, spent: 30n * MOB, orphaned: 0n });
  await shop.account().resync();
  await shop.scan();
  await shop.expectBalance({ unspent: 3n * MOB, spent: 30n * MOB, orphaned: 0n });

  shop.network.validates = true;
  await shop.account().pay({ payees: [{ to: CUSTOMER, amount: { value: 3n * MOB - FEE, tokenId: 0n } }] });
  await shop.expectBalance({ unspent: 0n, spent: 33n * MOB });
  await shop.restart();
  shop.network.fund(shop.address, [4n * MOB]);
  await shop.scan();
  await shop.expectBalance({ unspent: 4n * MOB, orphaned: 0n });
  expect(shop.account().nextSubaddressIndex).toBe(nextSubaddressIndex);
  expect(await shop.engine.invoices.list({}, 10)).toEqual([]);
});

test.for(SOURCES)(
  "with %s, a reader gets each event of a lost invoice once it is recreated",
  async (source) => {
    const shop = await setUp(source);
    await shop.engine.importAccount({ accountKey: shop.key });
    await shop.scan();
    await shop.expectBalance({ unspent: 3n * MOB });
    await shop.restart();
    shop.payRequest(4n * MOB);
    shop.network.fund(shop.key.defaultSubaddress, [MOB]);
    await shop.scan();
    await shop.expectBalance({ unspent: 8n * MOB });
    expect(await shop.countDeposits()).toBe(1);

    const invoices = new Invoices(shop.engine, systemClock);
    const events = invoiceSource(invoices);
    const cursor = await events.last();
    const { id, state } = await shop.recreate();
    expect(["unknown", "overpaid"]).toContain(state);
    await expect.poll(async () => (await invoices.get(id)).received, PATIENTLY).toBe(37n * MOB);
    expect(await events.read(cursor, 100)).toHaveLength(5);
    expect(await shop.countDeposits()).toBe(6);
  },
);

test.for(SOURCES)("with %s, a store claims its orphaned payments when it opens", async (source) => {
  const shop = await setUp(source);
  {
    using _ = vi.spyOn(SubaddressFinder.prototype, "find").mockReturnValue(undefined);
    await shop.engine.importAccount({ accountKey: shop.key });
    await shop.scan();
    await shop.expectBalance({ unspent: 0n, orphaned: 33n * MOB });
  }
  await shop.restart();
  await shop.expectBalance({ unspent: 3n * MOB, spent: 30n * MOB, orphaned: 0n });
  await shop.recreate();
  await expect.poll(shop.countDeposits, PATIENTLY).toBe(4);
  await shop.restart();
  await shop.expectBalance({ unspent: 3n * MOB, spent: 30n * MOB, orphaned: 0n });
  expect(await shop.countDeposits()).toBe(4);
});

test.for(SOURCES)("with %s, a view-only account finds a lost invoice's payments", async (source) => {
  const shop = await setUp(source);
  await shop.engine.importAccount({ viewAccountKey: shop.key.viewAccountKey() });
  await shop.expectBalance({ unverified: 33n * MOB, orphaned: 0n });
  await shop.recreate();
  await expect.poll(shop.countDeposits, PATIENTLY).toBe(4);
});

test("monitoring a lost invoice's subaddress publishes its deposits", async () => {
  const shop = await setUp("a ledger");
  const account = await shop.engine.importAccount({ accountKey: shop.key });
  await shop.expectBalance({ unspent: 3n * MOB });
  await account.lookAt(shop.index - 1n);
  await account.lookAt(shop.index + 1n);
  await synced(shop.engine, shop.network);
  expect(await shop.countDeposits()).toBe(0);
  await account.lookAt(shop.index);
  await expect.poll(shop.countDeposits, PATIENTLY).toBe(4);
});

test("a crafted request id neither claims an unassigned address nor pays another invoice", async () => {
  const shop = await setUp("a ledger");
  await shop.engine.importAccount({ accountKey: shop.key });
  const { id } = await shop.recreate();
  shop.payRequest(5n * MOB, 7n, shop.key.subaddress(7n));
  shop.payRequest(6n * MOB, shop.index, shop.key.subaddress(shop.index + 1n));
  await shop.expectBalance({ unspent: 3n * MOB, orphaned: 11n * MOB });
  expect((await shop.engine.invoices.find(id))?.deposits).toHaveLength(4);
  expect(await shop.countDeposits()).toBe(4);
});
