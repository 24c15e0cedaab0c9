import { AccountKey, FIRST_RESERVED_SUBADDRESS } from "@mobilecoin-ts/account";
import {
  blockVersion,
  createTxOut,
  formatMemo,
  keyImageOf,
  type Memo,
  recoverOnetimePrivateKey,
} from "@mobilecoin-ts/transaction";
import { beforeEach, expect, test, vi } from "vitest";
import { memoryStore } from "../../store/memory-store.ts";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import { MOB, QUICKLY } from "../../testing/people.ts";
import { type OpenWalletOptions, openWallet } from "../../wallet/open-wallet.ts";
import type { OpenWallet } from "../../wallet/opened-wallet.ts";
import { SubaddressFinder } from "./subaddress-finder.ts";

const SOURCES = ["Fog", "ledger"] as const;
const INVOICE = 2n ** 62n + 123_456_789n;
const OTHER_INVOICE = 2n ** 63n - 1n;
const stranger = AccountKey.fromRootEntropy(new Uint8Array(32).fill(4));

let network: MemoryFogNetwork;
let account: AccountKey;

beforeEach(async () => {
  network = await MemoryFogNetwork.create();
  account = AccountKey.fromRootEntropy(
    new Uint8Array(32).fill(3),
    network.reports.fogAt("insecure-fog://localhost"),
  );
  network.fund(stranger.defaultSubaddress, Array<bigint>(25).fill(MOB));
});

const open = (source: (typeof SOURCES)[number], options: Partial<OpenWalletOptions> = {}) =>
  openWallet({
    account,
    network: source === "Fog" ? network.fog : network,
    store: memoryStore(),
    ...options,
  });

const recoverTotal = async (wallet: OpenWallet) => (await wallet.recover()).balance().total;

function createSenderMemo(paymentRequestId: bigint): Memo {
  const unchecked = new Uint8Array(16);
  return {
    kind: "authenticatedSenderWithPaymentRequestId",
    senderHash: unchecked,
    mac: unchecked,
    paymentRequestId,
  };
}

/** Pays a subaddress in a new block, and returns the output's key image. */
function pay(index: bigint, value: bigint, memo: Memo | Uint8Array = createSenderMemo(index)): Uint8Array {
  const recipient = account.subaddress(index);
  const { txOut, sharedSecret } = createTxOut({
    blockVersion: blockVersion(4),
    amount: { value, tokenId: 0n },
    recipient,
    eFogHint: network.hintFor(recipient),
    memo: () => (memo instanceof Uint8Array ? memo : formatMemo(memo)),
  });
  network.append([txOut]);
  return keyImageOf(recoverOnetimePrivateKey(sharedSecret, account.subaddressSpendPrivateKey(index)));
}

const payAddress = (index: bigint, value: bigint) => pay(index, value, { kind: "unused" });

/** Pays two invoices, whose unspent outputs are worth 15 MOB. A third one has no memo that reveals it. */
function payInvoices(): void {
  const spent = [payAddress(INVOICE, 100n * MOB)];
  payAddress(INVOICE, MOB);
  spent.push(pay(INVOICE, 200n * MOB));
  pay(INVOICE, 2n * MOB);
  payAddress(INVOICE, 4n * MOB);
  pay(OTHER_INVOICE, 8n * MOB, {
    kind: "destinationWithPaymentRequestId",
    recipientHash: new Uint8Array(16),
    recipientCount: 1,
    fee: 0n,
    totalOutlay: 0n,
    paymentRequestId: OTHER_INVOICE,
  });
  payAddress(INVOICE + 1n, 300n * MOB);
  network.append([], spent);
}

test.each(SOURCES)(
  "a %s wallet recovers every payment to an invoice, and spends it after a restart",
  async (source) => {
    payInvoices();
    const store = memoryStore();
    {
      await using wallet = await open(source, { store });
      expect(await recoverTotal(wallet)).toBe(15n * MOB);
      expect(wallet.snapshot.outputs).toHaveLength(6);
      expect(wallet.snapshot.untrackedSubaddresses).toHaveLength(1);
    }
    await using wallet = await open(source, { store });
    network.validates = true;
    const payment = await wallet.pay({ to: stranger.defaultSubaddress, amount: 11n * MOB }, QUICKLY);
    await payment.confirmed(QUICKLY);
    expect((await wallet.sync()).balance().total).toBe(4n * MOB - 400_000_000n);
  },
);

test.each(SOURCES)(
  "a %s wallet finds a later payment to an invoice whose funds are spent",
  async (source) => {
    const store = memoryStore();
    {
      await using wallet = await open(source, { store });
      network.append([], [pay(INVOICE, MOB)]);
      expect(await recoverTotal(wallet)).toBe(0n);
    }
    payAddress(INVOICE, 2n * MOB);
    {
      await using wallet = await open(source, { store });
      expect(await recoverTotal(wallet)).toBe(2n * MOB);
      expect((await wallet.recover({ firstBlock: 0n })).balance().total).toBe(2n * MOB);
    }
    await using rescanned = await open(source, { store, rescan: true });
    expect(await recoverTotal(rescanned)).toBe(2n * MOB);
  },
);

test.each(SOURCES)("a view-only %s wallet finds the payments to invoices", async (source) => {
  payInvoices();
  await using wallet = await open(source, { account: account.viewAccountKey() });
  expect((await wallet.sync()).balance().unverified).toBe(315n * MOB);
});

test.each(SOURCES)("a %s wallet claims the payments that its stored state left unclaimed", async (source) => {
  payInvoices();
  const store = memoryStore();
  {
    using _ = vi.spyOn(SubaddressFinder.prototype, "find").mockReturnValue(undefined);
    await using wallet = await open(source, { store });
    expect(await recoverTotal(wallet)).toBe(0n);
  }
  await using wallet = await open(source, { store });
  const snapshot = await wallet.sync();
  expect([snapshot.balance().total, snapshot.outputs.length]).toEqual([15n * MOB, 6]);
});

test.each(SOURCES)("a %s wallet ignores a request id that is not the output's subaddress", async (source) => {
  for (const id of [0n, 1n, OTHER_INVOICE, 2n ** 64n - 1n]) pay(INVOICE, MOB, createSenderMemo(id));
  const unknownType = formatMemo(createSenderMemo(OTHER_INVOICE)).with(0, 0xff);
  pay(OTHER_INVOICE, MOB, unknownType);
  pay(FIRST_RESERVED_SUBADDRESS, MOB);
  await using wallet = await open(source);
  expect(await recoverTotal(wallet)).toBe(0n);
  expect(wallet.snapshot.untrackedSubaddresses).toHaveLength(3);
});

test("a request id reveals an ordinary subaddress too, unless the gap limit is 0", async () => {
  pay(50_000n, MOB);
  payAddress(50_001n, MOB);
  pay(INVOICE, MOB);
  await using wallet = await open("ledger");
  await using strict = await open("ledger", { gapLimit: 0n });
  expect([await recoverTotal(wallet), await recoverTotal(strict)]).toEqual([3n * MOB, 0n]);
});

test.each([0n, 2n])(
  "recovered invoices add nothing to Fog queries with a gap limit of %s",
  async (gapLimit) => {
    await using wallet = await open("Fog", { gapLimit });
    const measureQueries = async () => {
      network.fund(stranger.defaultSubaddress, [1n]);
      const start = network.view.queries.length;
      await wallet.sync();
      return network.view.queries.slice(start);
    };
    await wallet.sync();
    const before = await measureQueries();
    pay(INVOICE, MOB);
    pay(OTHER_INVOICE, MOB);
    expect(await recoverTotal(wallet)).toBe(2n * MOB);
    expect(await wallet.searchSubaddresses()).toEqual([]);
    expect(await measureQueries()).toEqual(before);
  },
);
