import { AccountKey, CHANGE_SUBADDRESS, type PublicAddress } from "@mobilecoin-ts/account";
import { beforeEach, describe, expect, test } from "vitest";
import { createIdempotencyKey } from "../payments/model/random-key.ts";
import { toMob } from "../testing/history.ts";
import { MemoryLedger } from "../testing/memory-ledger.ts";
import { FEE, MOB, readSigned } from "../testing/people.ts";
import { openWallet } from "./open-wallet.ts";
import type { OpenWallet } from "./opened-wallet.ts";

const alice = AccountKey.random();
const bob = AccountKey.random();
const stranger = AccountKey.random().defaultSubaddress;

let ledger: MemoryLedger;
let wallet: OpenWallet;

beforeEach(async () => {
  ledger = new MemoryLedger();
  ledger.fund(stranger, Array<bigint>(40).fill(1n));
  wallet = await openWallet({ account: alice, network: ledger });
  return () => wallet.close();
});

const toBob = (amount: bigint, tokenId = 0n) => ({ to: bob.defaultSubaddress, amount, tokenId });

describe("wallet", () => {
  test("reports its balance by token, as of its block count", async () => {
    ledger.fund(alice.defaultSubaddress, [2n * MOB, 3n * MOB]);
    ledger.fund(alice.defaultSubaddress, [7n], 1n);
    await wallet.sync();
    expect(wallet.blockCount).toBe(3n);
    expect([...wallet.snapshot.balances].map(([tokenId, { total }]) => [tokenId, total])).toEqual([
      [0n, 5n * MOB],
      [1n, 7n],
    ]);
  });

  test("finds and spends payments to subaddresses that it issued or was configured with", async () => {
    await using tracking = await openWallet({
      account: alice,
      network: ledger,
      subaddresses: [{ from: 1000n, to: 1200n }],
    });
    ledger.fund(tracking.addressAt(1100n), [MOB]);
    tracking.trackSubaddresses(7000n);
    ledger.fund(tracking.addressAt(7000n), [2n * MOB]);
    await (await tracking.pay(toBob(2n * MOB))).confirmed();
    expect([...tracking.snapshot.balancesBySubaddress().keys()]).toEqual([1100n, 7000n, CHANGE_SUBADDRESS]);
    await wallet.sync();
    expect(wallet.snapshot.balance().total).toBeLessThan(MOB);
    for (const index of [1100n, 7000n]) wallet.trackSubaddresses(index);
    expect(wallet.addressAt(1100n)).toEqual(alice.subaddress(1100n));
    expect(wallet.addressAt(7000n)).toEqual(alice.subaddress(7000n));
    expect(wallet.snapshot.balancesBySubaddress()).toEqual(tracking.snapshot.balancesBySubaddress());
  });

  test("reports progress and stops when aborted", async () => {
    ledger.fund(alice.defaultSubaddress, [MOB]);
    const seen: bigint[] = [];
    await wallet.sync({ onProgress: ({ blocks }) => seen.push(blocks) });
    expect(seen).toEqual([1n, 2n]);
    ledger.fund(alice.defaultSubaddress, [MOB]);
    await expect(wallet.sync({ signal: AbortSignal.abort(new Error("enough")) })).rejects.toThrow("enough");
    expect(wallet.snapshot.balance().total).toBe(MOB);
  });

  test("pays, receives change, and reports the history of both parties", async () => {
    ledger.fund(alice.defaultSubaddress, [5n * MOB]);
    const payment = await wallet.pay({ ...toBob(2n * MOB), paymentRequestId: 77n });
    expect(await payment.confirmed()).toBe(2n);
    expect(wallet.snapshot.balance().total).toBe(3n * MOB - FEE);
    await using other = await openWallet({ account: bob, network: ledger });
    await other.sync();
    const contacts = new Map([["alice", wallet.address]]);
    expect((await other.history({ contacts })).entries).toMatchObject([
      { kind: "received", amount: toMob(2n * MOB), counterparties: [{ contact: "alice" }] },
    ]);
    const [received] = other.snapshot.outputs;
    const [paid] = await payment.outputs();
    expect(received!.memo).toMatchObject({ paymentRequestId: 77n });
    expect(received!.txOut.publicKey).toEqual(paid!.publicKey);
    // A wallet that is restored from the keys alone reports the same payments.
    await using restored = await openWallet({ account: alice, network: ledger });
    await restored.sync();
    for (const payer of [wallet, restored]) {
      expect((await payer.history({ contacts: new Map([["bob", other.address]]) })).entries).toMatchObject([
        {
          kind: "sent",
          blockIndex: 2n,
          amount: toMob(2n * MOB),
          fee: toMob(FEE),
          counterparties: [{ contact: "bob" }],
        },
        { kind: "received", blockIndex: 1n, amount: toMob(5n * MOB) },
      ]);
    }
  });

  test("does not attribute a payment to a contact if the memo's MAC is invalid", async () => {
    ledger.fund(bob.defaultSubaddress, [5n * MOB]);
    await using impostor = await openWallet({ account: bob, network: ledger });
    await (await impostor.pay({ to: alice.defaultSubaddress, amount: MOB })).confirmed();
    await wallet.sync();
    const readSender = async (contacts: ReadonlyMap<string, PublicAddress>) =>
      (await wallet.history({ contacts })).entries[0]!.counterparties[0]!;
    const { addressHash } = await readSender(new Map());
    expect(await readSender(new Map([["bob", bob.defaultSubaddress]]))).toMatchObject({
      contact: "bob",
      addressHash,
    });
    const forged = { ...bob.defaultSubaddress, spendPublicKey: stranger.spendPublicKey };
    expect((await readSender(new Map([["bob", forged]]))).contact).toBeUndefined();
  });

  test("gives each input its own ten mixins", async () => {
    ledger.fund(alice.defaultSubaddress, [MOB, MOB]);
    const { tx } = await readSigned(wallet, await wallet.prepare(toBob(MOB + 1n)));
    const members = tx.prefix.inputs.flatMap(({ ring }) => ring.map(({ publicKey }) => publicKey.join()));
    expect(tx.prefix.inputs.map(({ ring }) => ring.length)).toEqual([11, 11]);
    expect(new Set(members).size).toBe(22);
  });

  test("uses different inputs for concurrent payments", async () => {
    ledger.fund(alice.defaultSubaddress, [2n * MOB, 2n * MOB, 2n * MOB]);
    const [first, second] = await Promise.all([
      wallet.pay(toBob(MOB), { idempotencyKey: createIdempotencyKey() }),
      wallet.pay(toBob(MOB), { idempotencyKey: createIdempotencyKey() }),
      wallet.sync(),
    ]);
    const images = [...first.keyImages, ...second.keyImages].map((keyImage) => keyImage.join());
    expect(new Set(images).size).toBe(2);
    await expect(wallet.pay(toBob(100n * MOB))).rejects.toMatchObject({ code: "InsufficientFunds" });
    await expect(wallet.pay(toBob(MOB + 1n))).resolves.toBeDefined();
  });

  test("does not reuse an input while its payment is pending, but does after it expires", async () => {
    ledger.fund(alice.defaultSubaddress, [2n * MOB]);
    ledger.fate = "forgotten";
    const payment = await wallet.pay(toBob(MOB));
    await expect(wallet.prepare(toBob(MOB + 1n))).rejects.toMatchObject({ code: "InsufficientFunds" });
    for (let block = 0; block < 50; block++) ledger.append([]);
    await expect(payment.confirmed()).rejects.toMatchObject({ code: "TombstonePassed", retryable: true });
    await expect(wallet.prepare(toBob(MOB))).resolves.toBeDefined();
  });

  test.each<[string, () => void, bigint, bigint, string]>([
    [
      "more than the balance",
      () => ledger.fund(alice.defaultSubaddress, [MOB]),
      MOB,
      0n,
      "InsufficientFunds",
    ],
    [
      "an amount that is spread over too many outputs",
      () => ledger.fund(alice.defaultSubaddress, Array<bigint>(17).fill(MOB)),
      16n * MOB,
      0n,
      "WouldNeedDefragmentation",
    ],
    ["a token without a fee", () => {}, 1n, 5n, "UnknownToken"],
  ])("rejects a payment of %s", async (_, prepare, amount, tokenId, code) => {
    prepare();
    await expect(wallet.prepare(toBob(amount, tokenId))).rejects.toMatchObject({ code });
  });

  test("requires enough outputs in the ledger for mixins", async () => {
    const small = new MemoryLedger();
    small.fund(alice.defaultSubaddress, [MOB]);
    await using smallLedgerWallet = await openWallet({ account: alice, network: small });
    await expect(smallLedgerWallet.prepare(toBob(1n))).rejects.toMatchObject({ code: "NotEnoughMixins" });
  });

  test("reports a rejection, and the output remains in the balance", async () => {
    ledger.fund(alice.defaultSubaddress, [2n * MOB]);
    ledger.fate = "rejected";
    await expect(wallet.pay(toBob(MOB))).rejects.toMatchObject({
      code: "Rejected",
      data: { result: "InvalidRangeProof" },
    });
    ledger.fate = "appended";
    await expect(wallet.pay(toBob(MOB), { idempotencyKey: "another order" })).resolves.toBeDefined();
  });
});
