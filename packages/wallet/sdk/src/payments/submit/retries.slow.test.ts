import { AccountKey } from "@mobilecoin-ts/account";
import { systemRandom } from "@mobilecoin-ts/curve";
import { beforeEach, expect, test, vi } from "vitest";
import { SdkError } from "../../error.ts";
import { localSigner } from "../../signing/transaction-signer.ts";
import { memoryStore } from "../../store/memory-store.ts";
import type { Store } from "../../store/store.ts";
import type { MemoryLedger } from "../../testing/memory-ledger.ts";
import { FEE, ledgerOfStrangers, MOB, QUICKLY, walletOf } from "../../testing/people.ts";
import { openWallet } from "../../wallet/open-wallet.ts";

const shop = AccountKey.random();
const invoice = { to: AccountKey.random().defaultSubaddress, amount: MOB };
const key = { idempotencyKey: "order-1", ...QUICKLY };
const unreached = new SdkError("NodeUnavailable", "down", { retryable: true, data: { taken: "no" } });

let ledger: MemoryLedger;
let store: Store;

beforeEach(() => {
  ledger = ledgerOfStrangers();
  ledger.fund(shop.defaultSubaddress, [5n * MOB]);
  store = memoryStore();
});

/** Leaves a pending payment in the store whose transaction the node has forgotten. */
async function payAndStop(): Promise<void> {
  ledger.fates.push("forgotten");
  await using wallet = await walletOf(shop, ledger, store);
  await wallet.pay(invoice, { idempotencyKey: "order-1" });
}

test("a retry does not send a stored transaction that its options exclude", async () => {
  await using wallet = await walletOf(shop, ledger, store);
  await wallet.prepare(invoice, { ...key, fee: MOB });
  expect((await wallet.pay(invoice, { ...key, maxFee: FEE })).fee).toBe(FEE);
  // On a slow machine, the wallet may already have sent the new transaction a second time.
  expect(new Set(ledger.proposed.map(({ prefix }) => prefix.fee))).toEqual(new Set([FEE]));
});

test("a retry rebuilds a pending payment of an earlier process if the fee has risen", async () => {
  await payAndStop();
  ledger.minimumFees = new Map([[0n, 2n * FEE]]);
  await using wallet = await walletOf(shop, ledger, store);
  const payment = await wallet.pay(invoice, key);
  await payment.confirmed(QUICKLY);
  expect(payment.fee).toBe(2n * FEE);
});

test("an exported unsigned transaction does not block the payment that replaced it", async () => {
  {
    await using wallet = await walletOf(shop, ledger, store);
    await (await wallet.prepareUnsigned(invoice, key)).signingRequest();
  }
  await payAndStop();
  for (let block = 0; block < 50; block++) ledger.append([]);
  await using wallet = await walletOf(shop, ledger, store);
  expect((await wallet.sync()).balance().spendable).toBe(5n * MOB);
  expect((await wallet.payment("order-1"))?.status).toEqual({ state: "abandoned" });
  expect(await (await wallet.pay(invoice, key)).confirmed(QUICKLY)).toBe(52n);
});

test("a payment that waits for change does not submit what another process prepared under its key", async () => {
  ledger.fund(shop.subaddress(1n), [MOB / 2n]);
  ledger.fate = "forgotten";
  await using wallet = await walletOf(shop, ledger, store);
  await wallet.pay(invoice, QUICKLY);
  await using other = await walletOf(shop, ledger, store);
  // The other process takes the key just before the waiting payment is stored.
  vi.spyOn(ledger, "networkState").mockImplementationOnce(async () => {
    await other.prepare({ ...invoice, amount: 1n }, key);
    return ledger.networkState();
  });
  await expect(wallet.pay(invoice, key)).rejects.toMatchObject({ code: "IdempotencyKeyReused" });
  await wallet.payment("order-1");
  ledger.fate = "appended";
  await ledger.propose(ledger.proposed[0]!);
  await wallet.sync();
  expect((await other.payment("order-1"))?.status).toEqual({ state: "prepared" });
});

test("a payment that a node has seen does not go back to prepared", async () => {
  ledger.fates.push("rejected");
  await using wallet = await walletOf(shop, ledger, store);
  await expect(wallet.pay(invoice, key)).rejects.toMatchObject({ code: "Rejected" });
  vi.spyOn(ledger, "propose").mockRejectedValueOnce(unreached);
  await expect(wallet.pay(invoice, key)).rejects.toMatchObject({
    code: "NodeUnavailable",
    data: { outcome: "unknown", idempotencyKey: "order-1" },
  });
  expect((await wallet.payment("order-1"))?.status.state).toBe("refused");
});

test("a signal and close both interrupt a payment whose sync has stalled", async () => {
  const networkState = vi.spyOn(ledger, "networkState").mockReturnValue(new Promise(() => {}));
  const wallet = await walletOf(shop, ledger, store);
  const stop = new AbortController();
  const aborted = expect(wallet.pay(invoice, { signal: stop.signal })).rejects.toThrow("enough");
  const closed = expect(wallet.pay({ ...invoice, amount: 1n })).rejects.toMatchObject({
    code: "OutcomeUnknown",
  });
  await vi.waitFor(() => expect(networkState).toHaveBeenCalled(), 60_000);
  stop.abort(new Error("enough"));
  await aborted;
  await wallet.close();
  await closed;
});

test("a concurrent retry does not override the fee limit of the caller that is waiting", async () => {
  ledger.fates.push("forgotten");
  await using wallet = await walletOf(shop, ledger, store);
  await wallet.pay(invoice, { pollInterval: 1 });
  const first = wallet.pay(invoice, { ...key, maxFee: FEE });
  const second = wallet.pay(invoice, { ...key, fee: MOB });
  await wallet.quote({ ...invoice, amount: 1n }).catch(() => {});
  await ledger.propose(ledger.proposed[0]!);
  expect([(await first).fee, (await second).fee]).toEqual([FEE, FEE]);
});

test("a payment that was signed offline keeps its inputs until it is submitted", async () => {
  await using wallet = await walletOf(shop, ledger, store);
  const request = await (await wallet.prepareUnsigned(invoice, key)).signingRequest();
  await wallet.acceptSigned(wallet.fulfillSignerRequest(request));
  await using restarted = await walletOf(shop, ledger, store);
  expect((await restarted.sync()).balance().spendable).toBe(0n);
});

test("a rejection is reported, and its inputs are released, although another process has proposed the payment too", async () => {
  const gate = Promise.withResolvers<void>();
  const propose = vi.spyOn(ledger, "propose").mockImplementationOnce(async () => {
    await gate.promise;
    return { accepted: false, result: "TxFeeError", message: "too low" };
  });
  await using wallet = await walletOf(shop, ledger, store);
  const rejection = expect(wallet.pay(invoice, { ...key, fee: 1n })).rejects.toMatchObject({
    code: "Rejected",
  });
  await vi.waitFor(() => expect(propose).toHaveBeenCalledOnce(), 60_000);
  await using other = await walletOf(shop, ledger, store);
  const unrelated = other.pay(invoice, { ...QUICKLY, idempotencyKey: "unrelated" });
  await vi.waitFor(() => expect(ledger.proposed).not.toEqual([]), 60_000);
  gate.resolve();
  await rejection;
  expect(await (await unrelated).confirmed(QUICKLY)).toBe(2n);
});

const feeTooLow = { accepted: false, result: "TxFeeError", message: "too low" } as const;
const nodeIsBehind = { accepted: false, result: "LedgerTxOutIndexOutOfBounds", message: "behind" } as const;

test("a payment that needs more inputs for a new fee waits for the change of another payment", async () => {
  ledger.fund(shop.defaultSubaddress, [3n * MOB]);
  await using wallet = await walletOf(shop, ledger, store);
  const gate = Promise.withResolvers<void>();
  const propose = vi
    .spyOn(ledger, "propose")
    .mockImplementationOnce(() => gate.promise.then(() => feeTooLow));
  let retries = 0;
  const onRetry = () => {
    if (++retries === 20) void ledger.propose(ledger.proposed[0]!);
  };
  const large = wallet.pay({ ...invoice, amount: 5n * MOB - FEE }, { ...key, onRetry });
  await vi.waitFor(() => expect(propose).toHaveBeenCalledOnce(), 60_000);
  ledger.minimumFees = new Map([[0n, 2n * FEE]]);
  ledger.fates.push("forgotten");
  const small = await wallet.pay(invoice);
  gate.resolve();
  expect(await (await large).confirmed(QUICKLY)).toBe((await small.confirmed(QUICKLY)) + 1n);
});

test("an abort during a stalled rebuild stops only the caller that aborted", async () => {
  await using wallet = await walletOf(shop, ledger, store);
  const stop = new AbortController();
  vi.spyOn(ledger, "propose").mockImplementationOnce(async () => {
    ledger.minimumFees = new Map([[0n, 2n * FEE]]);
    vi.spyOn(ledger, "networkState").mockImplementationOnce(() => {
      stop.abort(new Error("enough"));
      return new Promise(() => {});
    });
    return feeTooLow;
  });
  const aborted = expect(wallet.pay(invoice, { ...key, signal: stop.signal })).rejects.toThrow("enough");
  expect(await (await wallet.pay(invoice, key)).confirmed(QUICKLY)).toBe(2n);
  await aborted;
});

test("an accepted payment is proposed again although another process has recorded a rejection", async () => {
  const gate = Promise.withResolvers<void>();
  const propose = vi
    .spyOn(ledger, "propose")
    .mockImplementationOnce(() => gate.promise.then(() => nodeIsBehind));
  ledger.fate = "forgotten";
  await using first = await walletOf(shop, ledger, store);
  await using second = await walletOf(shop, ledger, store);
  const rejection = expect(first.pay(invoice, key)).rejects.toMatchObject({ code: "Rejected" });
  await vi.waitFor(() => expect(propose).toHaveBeenCalledOnce(), 60_000);
  const payment = await second.pay(invoice, key);
  gate.resolve();
  await rejection;
  await second.payment("order-1");
  ledger.fate = "appended";
  expect(await payment.confirmed(QUICKLY)).toBe(2n);
});

test("a payment or gift with a generated key does not invite a retry after a rejection", async () => {
  await using wallet = await walletOf(shop, ledger, store);
  const propose = vi.spyOn(ledger, "propose").mockResolvedValueOnce(nodeIsBehind);
  expect(await (await wallet.pay(invoice, QUICKLY)).confirmed(QUICKLY)).toBe(2n);
  propose.mockResolvedValueOnce(nodeIsBehind);
  expect((await wallet.gifts.create(MOB, QUICKLY)).createdIn).toBe(3n);
});

test("a payment is still tracked after a call that waited for its change is aborted", async () => {
  await using first = await walletOf(shop, ledger, store);
  await using second = await walletOf(shop, ledger, store);
  await second.sync();
  ledger.fate = "forgotten";
  // The first payment is stored only after the second wallet has begun to build its own.
  vi.spyOn(ledger, "provenTxOuts").mockImplementationOnce(async (indices) => {
    await first.pay(invoice, { idempotencyKey: "first" });
    await first.close();
    return ledger.provenTxOuts(indices);
  });
  const signal = AbortSignal.timeout(1_500);
  await expect(second.pay(invoice, { ...key, signal })).rejects.toMatchObject({ name: "TimeoutError" });
  ledger.fate = "appended";
  await ledger.propose(ledger.proposed[0]!);
  const payment = await second.payment("first");
  expect(await payment?.confirmed({ signal: AbortSignal.timeout(5_000) })).toBe(2n);
});

test("discarding a payment that an external signer has signed does not make it void", async () => {
  const inner = localSigner(shop, systemRandom);
  const signer = { sign: inner.sign };
  await using wallet = await openWallet({ account: shop, network: ledger, store, signer });
  expect((await wallet.discard(await wallet.prepare(invoice))).status).toEqual({ state: "abandoned" });
});

test("a payment that was made after a backup is paid even if it is discarded from the backup", async () => {
  const backup = memoryStore();
  {
    await using wallet = await walletOf(shop, ledger, store);
    await wallet.prepare(invoice, key);
    for (const name of await store.names("")) {
      const record = await store.get(name);
      await backup.update(name, () => record);
    }
    await (await wallet.submit("order-1")).confirmed(QUICKLY);
  }
  await using restored = await walletOf(shop, ledger, backup);
  expect((await restored.discard("order-1")).status).toEqual({ state: "abandoned" });
  await restored.sync();
  expect((await restored.payment("order-1"))?.status.state).toBe("paid");
});

test("a key whose stored terms were never paid does not advise a new key", async () => {
  await using wallet = await walletOf(shop, ledger, store);
  await wallet.discard(await wallet.prepare({ ...invoice, amount: 2n * MOB }, key));
  const error = { code: "IdempotencyKeyReused", message: expect.stringContaining("another device") };
  await expect(wallet.pay(invoice, key)).rejects.toMatchObject(error);
});

test("a new watcher does not receive a transaction that another process has discarded", async () => {
  await using first = await walletOf(shop, ledger, store);
  await first.prepare(invoice, key);
  await using second = await walletOf(shop, ledger, store);
  await first.discard("order-1");
  const seen: [string, unknown][] = [];
  second.watch({ output() {}, payment: ({ status }, built) => seen.push([status.state, built]) });
  await vi.waitFor(() => expect(seen.at(-1)?.[0]).toBe("void"), 60_000);
  expect(seen.filter(([, built]) => built !== undefined)).toEqual([]);
});

test("a payment without a key has an unknown outcome if it is rejected and cannot be rebuilt", async () => {
  await using wallet = await walletOf(shop, ledger, store);
  vi.spyOn(ledger, "propose").mockImplementationOnce(async () => {
    ledger.minimumFees = new Map([[0n, 2n * FEE]]);
    return { accepted: false, result: "FeeMapDigestMismatch", message: "the fees changed" };
  });
  const error = { code: "OutcomeUnknown", cause: { code: "FeeTooHigh" } };
  await expect(wallet.pay(invoice, { maxFee: FEE, ...QUICKLY })).rejects.toMatchObject(error);
});

test("another device does not spend an unclaimed gift", async () => {
  await using wallet = await walletOf(shop, ledger, store);
  await wallet.gifts.create(3n * MOB, QUICKLY);
  await using other = await walletOf(shop, ledger);
  const payment = other.pay({ ...invoice, amount: 2n * MOB });
  await expect(payment).rejects.toMatchObject({ code: "InsufficientFunds" });
});
