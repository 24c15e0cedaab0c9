import { AccountKey, CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import { systemRandom } from "@mobilecoin-ts/curve";
import {
  type DeviceMemo,
  deviceMemoMac,
  syncTxos,
  type UnsyncedTxo,
} from "@mobilecoin-ts/transaction/offline";
import { beforeEach, expect, test, vi } from "vitest";
import { isGift } from "../account/outputs/wallet-tx-out.ts";
import { SdkError } from "../error.ts";
import type { ClaimOptions } from "../gifts/gifts.ts";
import { localSigner } from "../signing/transaction-signer.ts";
import { memoryStore } from "../store/memory-store.ts";
import { SealedStore } from "../store/sealed-store.ts";
import { legacyKey, outputTo } from "../testing/forgery.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { FEE, ledgerOfStrangers, listTransactions, MOB, QUICKLY, walletOf } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import { newAttempt } from "./journal/attempt.ts";
import { Journal } from "./journal/journal.ts";
import { PAYMENT } from "./journal/journal-index.ts";
import { idOfSpending } from "./model/payment-ids.ts";

const shop = AccountKey.random();
const invoice = { to: AccountKey.random().defaultSubaddress, amount: MOB };
const key = { idempotencyKey: "order-1", ...QUICKLY };

let ledger: MemoryLedger;

beforeEach(() => {
  ledger = ledgerOfStrangers();
  ledger.fund(shop.defaultSubaddress, [5n * MOB]);
});

/** Makes consensus report blocks that the wallet's source does not serve yet. */
function lagBehindConsensus(): void {
  const state = ledger.networkState.bind(ledger);
  Object.assign(ledger, { heights: state });
  vi.spyOn(ledger, "networkState").mockImplementation(async () => ({ ...(await state()), blockCount: 20n }));
}

test("a rejected submission of a payment without a key does not invite a new payment", async () => {
  await using wallet = await walletOf(shop, ledger);
  const payment = await wallet.prepare(invoice);
  vi.spyOn(ledger, "propose").mockResolvedValue({
    accepted: false,
    result: "FeeMapDigestMismatch",
    message: "",
  });
  await expect(wallet.submit(payment)).rejects.toMatchObject({ code: "Rejected", retryable: false });
});

test.each(["prepare", "prepareUnsigned"] as const)(
  "discarding an earlier result of %s is not final, because the store may be a backup",
  async (method) => {
    const store = memoryStore();
    {
      await using earlier = await walletOf(shop, ledger, store);
      await earlier[method](invoice, key);
    }
    await using wallet = await walletOf(shop, ledger, store);
    expect((await wallet.discard("order-1")).status).toEqual({ state: "abandoned" });
  },
);

test("replacing an inherited transaction does not make a discard final", async () => {
  const store = memoryStore();
  {
    await using earlier = await walletOf(shop, ledger, store);
    await earlier.prepare(invoice, key);
  }
  await using wallet = await walletOf(shop, ledger, store);
  await wallet.prepare(invoice, { ...key, memos: "none" });
  expect((await wallet.discard("order-1")).status).toEqual({ state: "abandoned" });
});

test("a gift that release 0.2 claimed is not reported as paid to a subaddress", async () => {
  await using giver = await walletOf(shop, ledger);
  const { code } = await giver.gifts.create(MOB, QUICKLY);
  const { keyImage } = giver.snapshot.outputs.find(isGift)!;
  const claimant = AccountKey.random();
  const lockKey = legacyKey(claimant, idOfSpending("claimGift", keyImage), "change");
  ledger.append([outputTo(claimant.subaddress(CHANGE_SUBADDRESS), MOB - FEE, lockKey)], [keyImage]);
  const claim = async (options: ClaimOptions) => {
    await using wallet = await walletOf(claimant, ledger);
    return (await wallet.gifts.claim(code, options)).status.state;
  };
  await expect(claim({ subaddress: 7n })).rejects.toMatchObject({ code: "GiftUnavailable" });
  expect(await claim({})).toBe("paid");
});

test("a snapshot reports lag once consensus has reported more blocks", async () => {
  lagBehindConsensus();
  await using wallet = await walletOf(shop, ledger);
  await wallet.sync();
  await wallet.quote(invoice);
  expect((await wallet.sync()).freshness).toMatchObject({ behind: 18n, isLagging: true });
});

test("aborting a payment releases a signer that does not respond", async () => {
  const abort = new AbortController();
  const sign = vi.fn(localSigner(shop, systemRandom).sign).mockImplementationOnce(() => {
    abort.abort();
    return new Promise(() => {});
  });
  await using wallet = await openWallet({ account: shop, network: ledger, signer: { sign } });
  await expect(wallet.pay(invoice, { signal: abort.signal })).rejects.toMatchObject({ name: "AbortError" });
  await (await wallet.pay(invoice, { ...key, signal: AbortSignal.timeout(5_000) })).confirmed(QUICKLY);
  expect(sign.mock.calls[0]?.[1]?.signal?.aborted).toBe(true);
});

test("an automatic rebuild does not outlive the receipts of the first transaction", async () => {
  ledger.fate = "forgotten";
  await using wallet = await walletOf(shop, ledger);
  const { tombstoneBlock } = await wallet.pay(invoice, key);
  for (let block = 0; block < 10; block++) ledger.append([]);
  ledger.minimumFees = new Map([[0n, 2n * FEE]]);
  await expect.poll(() => wallet.payment("order-1"), { timeout: 10_000 }).toMatchObject({ fee: 2n * FEE });
  expect(await wallet.payment("order-1")).toMatchObject({ tombstoneBlock });
});

test("a store failure while waiting for a payment does not invite a retry", async () => {
  const store = memoryStore();
  await using wallet = await walletOf(shop, ledger, store);
  const payment = await wallet.pay(invoice, QUICKLY);
  await payment.confirmed(QUICKLY);
  vi.spyOn(store, "get").mockRejectedValueOnce(new SdkError("StoreUnavailable", "busy", { retryable: true }));
  await expect(payment.confirmed()).rejects.toMatchObject({ code: "OutcomeUnknown", retryable: false });
});

test("a retry does not inherit the abort of the previous call", async () => {
  await using wallet = await walletOf(shop, ledger);
  const [started, response] = [Promise.withResolvers<void>(), Promise.withResolvers<never>()];
  vi.spyOn(ledger, "propose").mockImplementationOnce(() => {
    started.resolve();
    return response.promise;
  });
  const abort = new AbortController();
  const first = wallet.pay(invoice, { ...key, signal: abort.signal }).catch(() => {});
  await started.promise;
  abort.abort();
  const second = wallet.pay(invoice, key);
  setTimeout(() => response.reject(new SdkError("NodeUnavailable", "down", { data: { taken: "no" } })), 100);
  expect(await (await second).confirmed(QUICKLY)).toBe(2n);
  await first;
});

test.each(["keyImages", "memoMac"] as const)(
  "aborting a payment releases a lost %s request",
  async (method) => {
    const abort = new AbortController();
    const signer = {
      sign: localSigner(shop, systemRandom).sign,
      keyImages: vi.fn(async (txos: readonly UnsyncedTxo[]) =>
        syncTxos(shop, { accountId: new Uint8Array(32), txos }).txos.map(({ keyImage }) => keyImage),
      ),
      memoMac: vi.fn(async (memo: DeviceMemo) => deviceMemoMac(shop, memo)),
    };
    signer[method].mockImplementationOnce(() => {
      abort.abort();
      return new Promise<never>(() => {});
    });
    await using wallet = await openWallet({ account: shop.viewAccountKey(), network: ledger, signer });
    await expect(wallet.pay(invoice, { signal: abort.signal })).rejects.toMatchObject({ name: "AbortError" });
    const retry = await wallet.pay(invoice, { ...key, signal: AbortSignal.timeout(5_000) });
    expect(await retry.confirmed(QUICKLY)).toBe(2n);
  },
);

test("a write that fails after another process has continued the payment has an unknown outcome", async () => {
  const store = memoryStore();
  const records = new SealedStore({ store, secret: new Uint8Array(32) });
  const journal = new Journal(shop, records);
  await using wallet = await walletOf(shop, ledger);
  const built = await wallet.transaction((await wallet.prepare(invoice)).id);
  const terms = { purpose: "pay", tokenId: 0n, amount: MOB, recipients: [invoice.to], detail: "" } as const;
  const update = records.update.bind(records);
  let hasFailed = false;
  vi.spyOn(records, "update").mockImplementation(async (kind, id, change) => {
    const result = await update(kind, id, change);
    if (kind !== PAYMENT || hasFailed) return result;
    hasFailed = true;
    await new Journal(shop, records).apply(id, { type: "joined", sender: "other" });
    throw new SdkError("StoreUnavailable", "timed out", { retryable: true });
  });
  const event = {
    type: "started",
    sender: "one",
    terms,
    attempt: newAttempt(built!, []),
    generation: 0,
  } as const;
  await expect(journal.apply({ id: "a", terms }, event)).rejects.toMatchObject({ code: "OutcomeUnknown" });
});

test("a batch cannot pay requests with different ids, because its memos share one", async () => {
  await using wallet = await walletOf(shop, ledger);
  const batch = [1n, 2n].map((paymentRequestId) => ({ ...invoice, paymentRequestId }));
  await expect(wallet.pay(batch)).rejects.toMatchObject({ code: "InvalidPayment" });
});

test("a gift that was claimed to one subaddress is not reported as paid to another", async () => {
  await using giver = await walletOf(shop, ledger);
  const { code } = await giver.gifts.create(MOB, QUICKLY);
  await using wallet = await walletOf(AccountKey.random(), ledger);
  await (await wallet.gifts.claim(code, { subaddress: 7n })).confirmed(QUICKLY);
  expect((await wallet.sync()).balancesBySubaddress().get(7n)?.get(0n)?.total).toBe(MOB - FEE);
  await expect(wallet.gifts.claim(code, { subaddress: 8n })).rejects.toMatchObject({
    code: "GiftUnavailable",
  });
});

test("an accepted payment is still submitted if its rebuilt transaction reaches no node at first", async () => {
  ledger.fund(shop.defaultSubaddress, [5n * MOB]);
  ledger.fates.push("forgotten");
  await using wallet = await walletOf(shop, ledger);
  const payment = await wallet.pay(invoice, { idempotencyKey: "order-1" });
  const unreached = new SdkError("NodeUnavailable", "down", { retryable: true, data: { taken: "no" } });
  const propose = vi.spyOn(ledger, "propose").mockRejectedValueOnce(unreached);
  ledger.append([], payment.keyImages);
  await vi.waitFor(() => expect(propose).toHaveBeenCalled(), 10_000);
  expect(await payment.confirmed({ signal: AbortSignal.timeout(10_000) })).toBe(4n);
});

test("another process's rejection is not forgotten when a later submission reaches no node", async () => {
  const store = memoryStore();
  await using first = await walletOf(shop, ledger, store);
  await first.prepare(invoice, key);
  await using second = await walletOf(shop, ledger, store);
  ledger.fates.push("rejected");
  await expect(first.submit("order-1")).rejects.toMatchObject({ code: "Rejected" });
  vi.spyOn(ledger, "propose").mockRejectedValueOnce(
    new SdkError("NodeUnavailable", "down", { data: { taken: "no" } }),
  );
  await expect(second.submit("order-1")).rejects.toMatchObject({ code: "NodeUnavailable" });
  expect((await second.payment("order-1"))?.status.state).toBe("refused");
});

test("of two concurrent claims on one store, only the one whose subaddress is paid succeeds", async () => {
  await using giver = await walletOf(shop, ledger);
  const { code } = await giver.gifts.create(MOB, QUICKLY);
  const [account, store] = [AccountKey.random(), memoryStore()];
  await using first = await walletOf(account, ledger, store);
  await using second = await walletOf(account, ledger, store);
  ledger.fate = "forgotten";
  const claims = await Promise.allSettled([
    first.gifts.claim(code, { subaddress: 5n }),
    second.gifts.claim(code, { subaddress: 7n }),
  ]);
  expect(claims.filter(({ status }) => status === "rejected")).toMatchObject([
    { reason: { code: "GiftUnavailable" } },
  ]);
  // The first transaction funded the gift.
  expect(listTransactions(ledger)).toHaveLength(2);
});
