import { inspect } from "node:util";
import { AccountKey, encodePrintable, generateMnemonic, mnemonicEntropy } from "@mobilecoin-ts/account";
import { beforeEach, expect, test } from "vitest";
import { describeError } from "../failures/describe-error.ts";
import { memoryStore } from "../store/memory-store.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { FEE, ledgerOfStrangers, MOB, QUICKLY, walletOf } from "../testing/people.ts";

const alice = AccountKey.random();
const bob = AccountKey.random();
const birthday = { note: "birthday", idempotencyKey: "gift-7" };

let ledger: MemoryLedger;

beforeEach(() => {
  ledger = ledgerOfStrangers();
  ledger.fund(alice.defaultSubaddress, [5n * MOB]);
});

test("a gift code can be claimed once, for its full amount", async () => {
  ledger.validates = true;
  await using giver = await walletOf(alice, ledger);
  await using taker = await walletOf(bob, ledger);
  const gift = await giver.gifts.create(2n * MOB, birthday);
  const worth = { value: 2n * MOB, tokenId: 0n };
  expect(await taker.gifts.inspect(gift.code)).toEqual({ state: "claimable", ...worth });
  const claimed = await taker.gifts.claim(gift.code, { note: "from Alice" });
  expect(await claimed.confirmed(QUICKLY)).toBe(3n);
  expect((await taker.sync()).balance().total).toBe(2n * MOB - FEE);
  expect((await taker.history()).entries).toMatchObject([
    { kind: "giftReceived", amount: { value: 2n * MOB - FEE } },
  ]);
  // Repeat the claim, also from another device of the same account.
  expect((await taker.gifts.claim(gift.code)).status).toEqual({ state: "paid", blockIndex: 3n });
  await using phone = await walletOf(bob, ledger);
  expect((await phone.gifts.claim(gift.code)).status).toEqual({ state: "paid", blockIndex: 3n });
  expect(ledger.proposed).toHaveLength(2);
  for (const wallet of [giver, taker]) {
    expect(await wallet.gifts.inspect(gift.code)).toEqual({ state: "claimed", ...worth });
  }
  await using stranger = await walletOf(AccountKey.random(), ledger);
  const gone = { code: "GiftUnavailable", data: { state: "claimed" } };
  await expect(stranger.gifts.claim(gift.code)).rejects.toMatchObject(gone);
  await expect(giver.gifts.cancel(gift)).rejects.toMatchObject(gone);
});

test("the history describes each step of a gift, also after a restore", async () => {
  await using giver = await walletOf(alice, ledger);
  await using taker = await walletOf(bob, ledger);
  const [claimed, cancelled] = [await giver.gifts.create(2n * MOB), await giver.gifts.create(MOB)];
  await (await taker.gifts.claim(claimed.code)).confirmed(QUICKLY);
  await (await giver.gifts.cancel(cancelled)).confirmed(QUICKLY);
  await using restored = await walletOf(alice, ledger);
  await restored.sync();
  const fee = { value: FEE };
  expect((await restored.history({ limit: 4 })).entries).toMatchObject([
    { kind: "giftCancelled", amount: { value: MOB - FEE }, fee },
    { kind: "giftClaimed", amount: { value: 2n * MOB }, fee: undefined },
    { kind: "giftFunded", amount: { value: MOB }, fee },
    { kind: "giftFunded", amount: { value: 2n * MOB }, fee },
  ]);
});

test("an unclaimed gift can be cancelled", async () => {
  ledger.validates = true;
  await using wallet = await walletOf(alice, ledger);
  const gift = await wallet.gifts.create(2n * MOB);
  expect((await wallet.sync()).balance()).toMatchObject({ total: 5n * MOB - FEE, spendable: 3n * MOB - FEE });
  // Payments do not spend the gift's output.
  await expect(wallet.pay({ to: bob.defaultSubaddress, amount: 4n * MOB })).rejects.toMatchObject({
    code: "InsufficientFunds",
  });
  await (await wallet.gifts.cancel(gift.code)).confirmed(QUICKLY);
  expect((await wallet.sync()).balance().spendable).toBe(5n * MOB - 2n * FEE);
  expect((await wallet.gifts.list()).map(({ state }) => state)).toEqual(["cancelled"]);
  await using taker = await walletOf(bob, ledger);
  await expect(taker.gifts.claim(gift.code)).rejects.toMatchObject({ code: "GiftUnavailable" });
  await expect(taker.gifts.cancel(gift)).rejects.toMatchObject({ code: "InvalidGift" });
});

test("a gift is funded once and its code can be recovered, with or without the store", async () => {
  const store = memoryStore();
  const codes: string[] = [];
  for (const walletStore of [store, store, memoryStore()]) {
    await using wallet = await walletOf(alice, ledger, walletStore);
    codes.push((await wallet.gifts.create(MOB, birthday)).code);
    const [gift, ...others] = await wallet.gifts.list();
    expect(others).toEqual([]);
    expect(gift).toMatchObject({ value: MOB, note: "birthday", createdIn: 2n, state: "claimable" });
    expect(gift!.code).toBe(codes[0]);
    expect(inspect(gift, { depth: 9, showHidden: true })).not.toContain(codes[0]);
  }
  expect(new Set(codes).size).toBe(1);
});

test("a claim that loses a race fails once the ledger shows the winner", async () => {
  await using giver = await walletOf(alice, ledger);
  const { code } = await giver.gifts.create(MOB);
  // A node has accepted this claim, but the block contains a competing one.
  ledger.fates.push("forgotten");
  await using late = await walletOf(bob, ledger);
  const payment = await late.gifts.claim(code);
  await using quick = await walletOf(AccountKey.random(), ledger);
  await quick.gifts.claim(code);
  await expect(payment.confirmed(QUICKLY)).rejects.toMatchObject({ code: "SpentByAnotherPayment" });
});

test("a claim resumes after a crash and lost responses", async () => {
  await using giver = await walletOf(alice, ledger);
  const { code } = await giver.gifts.create(MOB);
  const store = memoryStore();
  ledger.fates.push("forgotten", "answerLost");
  const crashed = await walletOf(bob, ledger, store);
  const { id } = await crashed.gifts.claim(code);
  await crashed.close();
  await using restarted = await walletOf(bob, ledger, store);
  const claimed = await restarted.payment(id);
  expect(await claimed!.confirmed(QUICKLY)).toBe(3n);
  expect((await restarted.gifts.claim(code)).status.state).toBe("paid");
  expect((await restarted.sync()).balance().total).toBe(MOB - FEE);
});

test("a legacy transfer code can be claimed", async () => {
  const mnemonic = generateMnemonic();
  const bytes = mnemonicEntropy(mnemonic);
  const txOutPublicKey = () => {
    ledger.fund(AccountKey.fromMnemonic(mnemonic).defaultSubaddress, [MOB]);
    return ledger.newest.publicKey;
  };
  const codeOf = (publicKey: Uint8Array) => {
    const payload = {
      entropy: { kind: "bip39Entropy", bytes },
      txOutPublicKey: publicKey,
      memo: "",
    } as const;
    return encodePrintable({ kind: "transferPayload", payload });
  };
  await using wallet = await walletOf(bob, ledger);
  const elsewhere = codeOf(bob.defaultSubaddress.viewPublicKey);
  expect(await wallet.gifts.inspect(elsewhere)).toEqual({ state: "pending" });
  await expect(wallet.gifts.claim(elsewhere)).rejects.toMatchObject({ data: { state: "pending" } });
  ledger.validates = true;
  await (await wallet.gifts.claim(codeOf(txOutPublicKey()))).confirmed(QUICKLY);
  expect((await wallet.sync()).balance().total).toBe(MOB - FEE);
});

test("rejects invalid codes without including them in the error", async () => {
  await using wallet = await walletOf(alice, ledger);
  const { code } = await wallet.gifts.create(MOB);
  const address = encodePrintable({ kind: "publicAddress", address: wallet.address });
  await expect(wallet.gifts.inspect(address)).rejects.toMatchObject({ code: "InvalidGift" });
  const error: unknown = await wallet.gifts
    .inspect(`${code.slice(0, -1)}1`)
    .catch((reason: unknown) => reason);
  expect(inspect(error, { depth: 9 })).not.toContain(code.slice(5, 20));
});

test("an overlong note is named to the developer and to the user", async () => {
  await using giver = await walletOf(alice, ledger);
  await using taker = await walletOf(bob, ledger);
  const { code } = await giver.gifts.create(MOB, birthday);
  const note = "é".repeat(1_500);
  const calls = [
    () => giver.gifts.create(MOB, { note }),
    () => taker.gifts.claim(code, { note }),
    async () => giver.paymentRequest({ note }),
  ];
  for (const call of calls) {
    const error = await call().catch((thrown: unknown) => thrown);
    expect(error).toMatchObject({ message: expect.stringMatching(/note.* \d+ bytes/) });
    expect(describeError(error)).toBe("The note is too long.");
  }
  expect(ledger.proposed).toHaveLength(1);
});
