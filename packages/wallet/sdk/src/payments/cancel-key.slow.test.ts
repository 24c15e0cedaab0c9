import { AccountKey } from "@mobilecoin-ts/account";
import { blockVersion, createTxOut, fakeFogHint } from "@mobilecoin-ts/transaction";
import { beforeEach, expect, test, vi } from "vitest";
import { SdkError } from "../error.ts";
import { INTERNALS } from "../internals-key.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { FEE, ledgerOfStrangers, MOB, OTHER_FEE, walletOf } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import { deriveLockKey, listLocks } from "./model/lock.ts";
import { cancellationIdOf } from "./model/payment-ids.ts";
import { createIdempotencyKey } from "./model/random-key.ts";

const KEYS = [
  ["an explicit", "order-1"],
  ["a random", createIdempotencyKey()],
];
const contested = { code: "IdempotencyKeyContested" };
const shop = AccountKey.random();
const invoice = { to: AccountKey.random().defaultSubaddress, amount: MOB };
const polling = { pollInterval: 1, resubmitInterval: 1e9 };
const key = { idempotencyKey: "order-1", ...polling };
const stopped = { retryable: false, data: { isCancelRequested: true } };

let ledger: MemoryLedger;

beforeEach(() => {
  ledger = ledgerOfStrangers();
  ledger.fund(shop.defaultSubaddress, [5n * MOB]);
});

/** Opens a wallet that scans none of the existing blocks, and gives it the funds for a fee. */
async function openLateWallet() {
  const { blockCount: firstBlock } = await ledger.networkState();
  ledger.fund(shop.defaultSubaddress, [MOB]);
  return openWallet({ account: shop, network: ledger, firstBlock });
}

test.each(KEYS)(
  "cancels %s key without a record, in a token that the payment does not use",
  async (_, id) => {
    ledger.fund(shop.defaultSubaddress, [MOB], 1n);
    await using wallet = await walletOf(shop, ledger);
    expect(await wallet[INTERNALS].readKey(id)).toBe("open");
    expect(await wallet[INTERNALS].readStop(id)).toMatchObject({ isStopped: false });
    expect(await wallet[INTERNALS].cancelKey(id, { ...polling, tokenId: 1n })).toBe("cancelled");
    await using other = await walletOf(shop, ledger);
    for (const payer of [wallet, other]) {
      await expect(payer.pay(invoice, { idempotencyKey: id })).rejects.toMatchObject({
        data: { by: "cancellation" },
      });
      expect(await payer[INTERNALS].cancelKey(id)).toBe("cancelled");
    }
    await using late = await openLateWallet();
    await expect(late[INTERNALS].cancelKey(id)).rejects.toMatchObject(contested);
    expect(ledger.proposed).toHaveLength(1);
  },
);

test.each(KEYS)(
  "finds the payment of %s key after a skipped lock, even before the first scanned block",
  async (_, id) => {
    const [publicKey] = listLocks(shop, id);
    ledger.append([{ ...ledger.newest, publicKey: publicKey! }]);
    await using payer = await walletOf(shop, ledger);
    await payer.sweep(invoice.to, { ...polling, idempotencyKey: id });
    ledger.proposed.length = 0;
    await using unsynced = await walletOf(shop, ledger);
    await using late = await openLateWallet();
    for (const wallet of [payer, unsynced, late]) expect(await wallet[INTERNALS].cancelKey(id)).toBe("paid");
    expect(ledger.proposed).toEqual([]);
  },
);

test("does not cancel a key whose lock is change that release 0.2 sent to a subaddress", async () => {
  await using wallet = await walletOf(shop, ledger);
  const { unspent } = await wallet.sync();
  const { txOut } = createTxOut({
    blockVersion: blockVersion(4),
    amount: { value: MOB, tokenId: 0n },
    recipient: shop.subaddress(5n),
    eFogHint: fakeFogHint(),
    txPrivateKey: deriveLockKey(shop, "order-1", 0),
  });
  ledger.append([txOut], [unspent[0]!.keyImage]);
  expect(await wallet[INTERNALS].cancelKey("order-1")).toBe("paid");
  await using late = await openLateWallet();
  await expect(late[INTERNALS].cancelKey("order-1")).rejects.toMatchObject(contested);
  expect(ledger.proposed).toEqual([]);
});

test.each(["unreached", "rejected"])(
  "a cancellation that was %s is repeated in another token",
  async (failure) => {
    ledger.fund(shop.defaultSubaddress, [MOB], 1n);
    await using wallet = await walletOf(shop, ledger);
    if (failure === "rejected") ledger.fates.push("rejected");
    else
      vi.spyOn(ledger, "propose").mockRejectedValueOnce(
        new SdkError("NodeUnavailable", "down", { data: { taken: "no" } }),
      );
    await expect(wallet[INTERNALS].cancelKey("order-1", polling)).rejects.toThrow("did not complete");
    await expect(wallet.pay(invoice, key)).rejects.toMatchObject(stopped);
    expect(await wallet[INTERNALS].cancelKey("order-1", { ...polling, tokenId: 1n })).toBe("cancelled");
    expect(await wallet.payment(cancellationIdOf("order-1"))).toMatchObject({ tokenId: 1n, fee: OTHER_FEE });
  },
);

test("a replaced cancellation that lands reports its own token", async () => {
  ledger.fund(shop.defaultSubaddress, [MOB], 1n);
  await using wallet = await walletOf(shop, ledger);
  ledger.fates.push("rejected", "forgotten");
  await expect(wallet[INTERNALS].cancelKey("order-1")).rejects.toMatchObject({ code: "Rejected" });
  expect(await wallet[INTERNALS].cancelKey("order-1", { ...polling, tokenId: 1n, untilAccepted: true })).toBe(
    "open",
  );
  await ledger.propose(ledger.proposed[0]!);
  expect(await wallet[INTERNALS].readKey("order-1")).toBe("cancelled");
  expect(await wallet.payment(cancellationIdOf("order-1"))).toMatchObject({ tokenId: 0n, fee: FEE });
});

test("a copy of a cancellation's outputs does not count as a cancellation", async () => {
  ledger.fate = "forgotten";
  await using wallet = await walletOf(shop, ledger);
  await wallet[INTERNALS].cancelKey("order-1", { untilAccepted: true });
  ledger.append(ledger.proposed[0]!.prefix.outputs);
  await expect(wallet[INTERNALS].readKey("order-1")).rejects.toMatchObject(contested);
});

test("rejects an adopted transaction until it is paid, and an open key at block version 0", async () => {
  ledger.fates.push("rejected");
  await using payer = await walletOf(shop, ledger);
  await expect(payer.pay(invoice, key)).rejects.toMatchObject({ code: "Rejected" });
  await using wallet = await walletOf(shop, ledger);
  await wallet.adopt("copy", ledger.proposed[0]!, { isSent: false });
  await expect(wallet[INTERNALS].cancelKey("copy")).rejects.toThrow("cannot cancel this transaction");
  await (await wallet.submit("copy")).confirmed(polling);
  expect(await wallet[INTERNALS].cancelKey("copy")).toBe("paid");
  ledger.blockVersion = 0;
  await expect(wallet[INTERNALS].cancelKey("order-2")).rejects.toThrow("block version 0");
});

test("over Fog, cancels an open key, and finds a payment that has no Fog hints", async () => {
  const network = await MemoryFogNetwork.create();
  network.fund(invoice.to, Array<bigint>(40).fill(1n));
  const createBytes = (length: number) => new Uint8Array(length).fill(7);
  const plain = AccountKey.random(createBytes);
  const account = AccountKey.random(createBytes, network.reports.fogAt("insecure-fog://localhost"));
  network.fund(plain.defaultSubaddress, [2n * MOB]);
  await using payer = await walletOf(plain, network);
  await payer.pay(invoice, key);
  network.fund(account.defaultSubaddress, [MOB]);
  await using wallet = await openWallet({ account, network: network.fog });
  expect(await wallet[INTERNALS].cancelKey("order-1", polling)).toBe("paid");
  expect(await wallet[INTERNALS].cancelKey("order-2", polling)).toBe("cancelled");
});
