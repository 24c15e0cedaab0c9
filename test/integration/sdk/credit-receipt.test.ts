/** Runs the receipt handler and the cutoff procedure of docs/sdk/receipts.md. */
import { readFileSync } from "node:fs";
import { generateMnemonic, type OpenWallet, openWallet } from "@mobilecoin-ts/client";
import { MemoryLedger } from "@mobilecoin-ts/sdk/test-ledger";
import { receiptCodec } from "@mobilecoin-ts/transaction";
import { expect, onTestFinished, test } from "vitest";
import { type Books, creditReceipt } from "./credit-receipt.ts";

const MOB = 10n ** 12n;

async function setUp() {
  const ledger = new MemoryLedger();
  async function open(account: string): Promise<OpenWallet> {
    const wallet = await openWallet({ account, network: ledger });
    onTestFinished(() => wallet.close());
    return wallet;
  }
  const phrase = generateMnemonic();
  const shop = await open(phrase);
  const customer = await open(generateMnemonic());
  ledger.fund(customer.address, Array<bigint>(25).fill(100n * MOB));
  ledger.fund(shop.address, [MOB]);
  const payer = { name: "Carol", address: String(customer.address), credit: 0n };

  /** Builds a payment, and returns its receipt and a function that sends it. */
  async function prepare(amount: string, to = String(shop.address)) {
    const payment = await customer.prepare({ to, amount });
    const [receipt] = await payment.receipts();
    if (receipt === undefined) throw new Error("expected a receipt");
    return { receipt, send: async () => (await customer.submit(payment)).confirmed() };
  }
  async function pay(amount: string, to?: string) {
    const { receipt, send } = await prepare(amount, to);
    await send();
    return receipt;
  }
  return { ledger, shop, customer, payer, prepare, pay, restoreShop: () => open(phrase) };
}

function createBooks(cutoff: bigint, requestIds: readonly bigint[] = []): Books {
  return { cutoff, creditedIds: new Set(), requestIds: new Set(requestIds), toReview: new Map() };
}

async function chooseCutoff(wallet: OpenWallet): Promise<bigint> {
  const marker = await wallet.pay({ to: wallet.address, amount: 1n }, { idempotencyKey: "receipt cutoff 1" });
  return marker.confirmed();
}

/** Returns another text of the same receipt. */
function reencode(bytes: Uint8Array): string {
  const altered = receiptCodec.encode({ ...receiptCodec.decode(bytes), tombstoneBlock: 77n }, "wire");
  return Buffer.from(altered).toString("base64");
}

test("the guide contains the tested handler", () => {
  const read = (path: string) => readFileSync(new URL(path, import.meta.url), "utf8");
  expect(read("../../../docs/sdk/receipts.md")).toContain(read("credit-receipt.ts"));
});

test("a payment is credited once, to its sender, and not if a request counts it", async () => {
  const { ledger, shop, customer, payer, pay } = await setUp();
  const request = shop.paymentRequest({ amount: "2 MOB" });
  const books = createBooks(0n, [request.id]);
  const { text, bytes } = await pay("1 MOB");
  const forOrder = await pay("2 MOB", request.code);
  ledger.fund(customer.address, [9_000_000n], 1n);
  const inOtherToken = await pay("4 eUSD");

  const thief = { name: "Mallory", address: String(shop.addressAt(9n)), credit: 0n };
  expect(await creditReceipt(shop, books, thief, text)).toBe("invalid");
  const receipts = [text, text, reencode(bytes), forOrder.text, inOtherToken.text];
  const results = await Promise.all(receipts.map((receipt) => creditReceipt(shop, books, payer, receipt)));
  expect(results.sort()).toEqual([
    "alreadyCredited",
    "alreadyCredited",
    "credited",
    "otherToken",
    "paysRequest",
  ]);
  expect([payer.credit, thief.credit]).toEqual([MOB, 0n]);
});

test("after a cutoff, every payment is either credited once or held for review", async () => {
  const { shop, payer, prepare, pay, restoreShop } = await setUp();
  // Each amount is a different power of two, so a total shows which payment is missing or repeated.
  const late = await pay("1 MOB");
  const creditedAndKept = await pay("2 MOB");
  const creditedInLastBlock = await pay("4 MOB");
  const pendingAtStop = await prepare("8 MOB");
  payer.credit = 6n * MOB;

  // This wallet has not synced any of those blocks.
  const books = createBooks(await chooseCutoff(shop));
  const kept = await shop.verifyReceipt(creditedAndKept.text);
  if (kept.state === "received") books.creditedIds.add(Buffer.from(kept.publicKey).toString("hex"));
  expect(await creditReceipt(shop, books, payer, pendingAtStop.receipt.text)).toBe("pending");
  await pendingAtStop.send();

  const receipts = [late, creditedAndKept, creditedInLastBlock, pendingAtStop.receipt, await pay("16 MOB")];
  const restored = await restoreShop();
  const presentAll = async () => {
    for (const { text, bytes } of receipts) {
      await creditReceipt(shop, books, payer, text);
      await creditReceipt(restored, books, payer, reencode(bytes));
    }
  };
  await presentAll();
  expect(payer.credit).toBe(30n * MOB);
  expect([...books.toReview.values()].map(({ value }) => value)).toEqual([MOB, 4n * MOB]);

  // The reviewer finds the payment of 4 MOB in the older records, and credits the other one.
  for (const id of books.toReview.keys()) books.creditedIds.add(id);
  books.toReview.clear();
  payer.credit += MOB;
  await presentAll();
  expect([payer.credit, books.toReview.size]).toEqual([31n * MOB, 0]);
  expect(await chooseCutoff(restored)).toBe(books.cutoff);
});

test("a payment in the cutoff block is credited", async () => {
  const { shop, payer, prepare } = await setUp();
  const { receipt, send } = await prepare("1 MOB");
  expect(await creditReceipt(shop, createBooks(await send()), payer, receipt.text)).toBe("credited");
});
