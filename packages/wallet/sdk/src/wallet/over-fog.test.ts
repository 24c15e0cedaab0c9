import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import { FEE, MOB, QUICKLY } from "../testing/people.ts";
import { openWallet } from "./open-wallet.ts";

test("Fog wallets can merge, create and claim gifts, swap and prove reserves like full-ledger wallets", async () => {
  const network = await MemoryFogNetwork.create();
  network.fund(AccountKey.random().defaultSubaddress, Array<bigint>(26).fill(1n));
  const fog = network.reports.fogAt("insecure-fog://localhost");
  const alice = AccountKey.random(undefined, fog);
  const bob = AccountKey.random(undefined, fog);
  network.fund(alice.defaultSubaddress, Array<bigint>(5).fill(MOB));
  await using giver = await openWallet({ account: alice, network: network.fog });
  await using taker = await openWallet({ account: bob, network: network.fog });
  for await (const step of giver.merge({ amount: 4n * MOB }, QUICKLY)) await step.approve();

  const gift = await giver.gifts.create(MOB, QUICKLY);
  expect(await taker.gifts.inspect(gift.code)).toEqual({ state: "claimable", value: MOB, tokenId: 0n });
  await (await taker.gifts.claim(gift.code)).confirmed(QUICKLY);
  expect(await giver.gifts.inspect(gift.code)).toMatchObject({ state: "claimed" });

  const offer = await giver.swaps.offer({ value: MOB, tokenId: 0n }, { value: 10n ** 8n, tokenId: 1n });
  network.fund(bob.defaultSubaddress, [10n ** 9n], 1n);
  await (await taker.swaps.accept(offer)).confirmed(QUICKLY);
  expect((await taker.sync()).balance().total).toBe(2n * (MOB - FEE));
  expect((await giver.sync()).balance(1n).total).toBe(10n ** 8n);

  const entropy = { kind: "rootEntropy", bytes: new Uint8Array(32).fill(9) } as const;
  network.fund(AccountKey.fromRootEntropy(entropy.bytes).defaultSubaddress, [MOB]);
  const payload = { entropy, txOutPublicKey: network.newest.publicKey, memo: "" };
  await (await taker.gifts.claim(encodePrintable({ kind: "transferPayload", payload }))).confirmed(QUICKLY);
  expect((await taker.sync()).balance().total).toBe(3n * (MOB - FEE));
  expect(network.problems).toEqual([]);
});

test("reports a stale balance if a service lags behind", async () => {
  const network = await MemoryFogNetwork.create();
  const alice = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
  network.fund(alice.defaultSubaddress, [MOB]);
  await using wallet = await openWallet({ account: alice, network: network.fog });
  expect((await wallet.sync()).freshness).toMatchObject({ behind: 0n, isLagging: false });
  network.isHeldBack = true;
  for (let block = 0; block < 5; block++) network.fund(alice.defaultSubaddress, [1n]);
  network.feed("ledger");
  const { blockCount, freshness, balances } = await wallet.sync();
  expect([blockCount, balances.get(0n)?.total]).toEqual([1n, MOB]);
  expect(freshness).toMatchObject({ view: 1n, ledger: 6n, behind: 5n, isLagging: true });
});

test("reports a retryable error while Fog has not delivered the change of another device's payment", async () => {
  const network = await MemoryFogNetwork.create();
  const alice = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
  const invoice = { to: AccountKey.random().defaultSubaddress, amount: MOB };
  network.fund(invoice.to, Array<bigint>(26).fill(1n));
  network.fund(alice.defaultSubaddress, [10n * MOB]);
  await using wallet = await openWallet({ account: alice, network: network.fog });
  await wallet.sync();
  await using otherDevice = await openWallet({ account: alice, network });
  network.isHeldBack = true;
  const key = { idempotencyKey: "invoice" };
  await (await otherDevice.pay(invoice, key)).confirmed(QUICKLY);
  network.feed("ledger");

  // The wallet cannot know yet that the spend was this very payment, so the error must not claim an outcome.
  const retryable = { code: "FogUnavailable", retryable: true };
  await expect(wallet.quote(invoice)).rejects.toMatchObject(retryable);
  await expect(wallet.merge({ amount: MOB }).next()).rejects.toMatchObject(retryable);
  await expect(wallet.swaps.offer(MOB, { value: 1n, tokenId: 1n })).rejects.toMatchObject(retryable);
  await expect(wallet.prepare(invoice, key)).rejects.toMatchObject(retryable);
  await expect(wallet.pay(invoice, key)).rejects.toMatchObject(retryable);
  await expect(wallet.pay({ ...invoice, amount: 11n * MOB })).rejects.toMatchObject({
    code: "InsufficientFunds",
  });
  network.isHeldBack = false;
  network.feed("view");
  await (await wallet.pay(invoice, key)).confirmed(QUICKLY);
  expect((await wallet.sync()).balance().total).toBe(9n * MOB - FEE);
});

test("a quote with a key reports the merges that it needs while Fog is behind", async () => {
  const network = await MemoryFogNetwork.create();
  const alice = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
  const to = AccountKey.random().defaultSubaddress;
  network.fund(to, Array<bigint>(26).fill(1n));
  network.fund(alice.defaultSubaddress, Array<bigint>(3).fill(MOB));
  await using wallet = await openWallet({ account: alice, network: network.fog });
  network.isHeldBack = true;
  network.fund(to, [1n]);
  // The ledger has enough outputs for only two rings.
  expect(await wallet.quote({ to, amount: 2n * MOB }, { idempotencyKey: "new" })).toMatchObject({
    merges: 1,
  });
});

test("a retry does not report insufficient funds while Fog is behind the payment that it repeats", async () => {
  const network = await MemoryFogNetwork.create();
  const alice = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
  const invoice = { to: AccountKey.random().defaultSubaddress, amount: MOB };
  const key = { idempotencyKey: "invoice" };
  network.fund(invoice.to, Array<bigint>(26).fill(1n));
  await using wallet = await openWallet({ account: alice, network: network.fog });
  await expect(wallet.pay(invoice, key)).rejects.toMatchObject({ code: "InsufficientFunds" });
  network.isHeldBack = true;
  network.fund(alice.defaultSubaddress, [10n * MOB]);
  await using otherDevice = await openWallet({ account: alice, network });
  await (await otherDevice.pay(invoice, key)).confirmed(QUICKLY);

  await expect(wallet.pay(invoice, key)).rejects.toMatchObject({ code: "FogUnavailable", retryable: true });
  await expect(wallet.pay(invoice)).rejects.toMatchObject({ code: "InsufficientFunds" });
  network.feed("ledger");
  network.feed("view");
  expect((await wallet.pay(invoice, key)).status.state).toBe("paid");
});
