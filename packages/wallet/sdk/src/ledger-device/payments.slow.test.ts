import { AccountKey, burnAddress, CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import { describe, expect, test } from "vitest";
import { FEE, MOB, OTHER_FEE, walletOf } from "../testing/people.ts";
import { FOG_URLS } from "./commands.ts";
import type { LedgerStatus } from "./status.ts";
import { deviceWallet } from "./testing/device-wallet.ts";

const bob = AccountKey.random();
const toBob = { to: bob.defaultSubaddress, amount: MOB };
const promptIn = (statuses: readonly LedgerStatus[]) =>
  statuses.find(({ kind }) => kind === "approveTransaction");

describe("a wallet with a Ledger device", () => {
  test.each([
    [2, expect.stringMatching(/^[0-9a-f]{64}$/)],
    [3, undefined],
    [4, undefined],
  ])("pays at block version %i, with a memo that identifies the sender", async (version, blindHash) => {
    const { ledger, device, wallet, statuses } = await deviceWallet();
    ledger.blockVersion = version;
    await (await wallet.pay(toBob, { idempotencyKey: "order" })).confirmed();
    expect(device.prompts).toEqual(["sync", "transaction"]);
    expect(promptIn(statuses)).toEqual({ kind: "approveTransaction", blindHash, alteredAddresses: [] });
    expect((await wallet.sync()).balance()).toMatchObject({ spendable: 9n * MOB - FEE, unverified: 0n });
    await using payee = await walletOf(bob, ledger);
    await payee.sync();
    const { entries } = await payee.history({ contacts: new Map([["Alice", wallet.address]]) });
    expect(entries).toMatchObject([{ amount: { value: MOB }, counterparties: [{ contact: "Alice" }] }]);
  });

  test("pays with two outputs under the default key, with change to another subaddress", async () => {
    const { ledger, wallet } = await deviceWallet();
    await (await wallet.pay(toBob, { changeTo: 5n })).confirmed();
    expect(ledger.proposed[0]?.prefix.outputs).toHaveLength(2);
    expect((await wallet.sync()).balancesBySubaddress().get(5n)?.get(0n)?.spendable).toBe(9n * MOB - FEE);
  });

  test("merges 16 inputs after one approval, and reports its progress", async () => {
    const { ledger, device, wallet, statuses } = await deviceWallet(Array<bigint>(17).fill(MOB));
    for await (const step of wallet.merge({ amount: 16n * MOB + MOB / 2n })) await step.approve();
    expect(ledger.proposed.map(({ prefix }) => prefix.inputs.length)).toEqual([16]);
    expect(device.prompts).toEqual(["sync", "transaction"]);
    expect(device.screens).toContainEqual(expect.stringContaining("Receive  (1/1) | 15.9996 MOB"));
    expect(promptIn(statuses)).toMatchObject({ changeShownAs: String(wallet.address) });
    expect(statuses).toContainEqual({ kind: "keyImages", current: 17, total: 17 });
    expect(statuses).toContainEqual({ kind: "signing", current: 16, total: 16 });
    expect(statuses.at(-1)).toEqual({ kind: "idle" });
  });

  test("pays its own change address, for which the app has no page", async () => {
    const { account, wallet } = await deviceWallet();
    await (await wallet.pay({ to: account.subaddress(CHANGE_SUBADDRESS), amount: MOB })).confirmed();
    expect((await wallet.sync()).balance().spendable).toBe(10n * MOB - FEE);
  });

  test("pays 15 recipients in another token, including a burn, with change to another subaddress", async () => {
    const { ledger, wallet } = await deviceWallet();
    ledger.fund(wallet.addressAt(3n), [10_000n], 1n);
    const recipients = [burnAddress(), ...Array.from({ length: 14 }, (_, i) => bob.subaddress(BigInt(i)))];
    const payees = recipients.map((to) => ({ to, amount: 10n, tokenId: 1n }));
    await (await wallet.pay(payees, { idempotencyKey: "batch", changeTo: 5n })).confirmed();
    expect(ledger.proposed[0]?.prefix.outputs).toHaveLength(16);
    expect((await wallet.sync()).balancesBySubaddress().get(5n)?.get(1n)?.total).toBe(9_850n - OTHER_FEE);
  });

  test.each([undefined, 40_000n])("accepts a swap offer (partial fill: %s)", async (fill) => {
    const { ledger, wallet } = await deviceWallet([]);
    ledger.fund(bob.defaultSubaddress, [100_000n], 1n);
    await using maker = await walletOf(bob, ledger);
    const options = fill === undefined ? {} : { partial: { minFill: 1n } };
    const offer = await maker.swaps.offer({ value: 100_000n, tokenId: 1n }, MOB, options);
    ledger.fund(wallet.address, [10n * MOB]);
    await (await wallet.swaps.accept(offer.bytes, fill === undefined ? {} : { fill })).confirmed();
    expect((await wallet.sync()).balance(1n).total).toBeGreaterThanOrEqual((fill ?? 100_000n) - OTHER_FEE);
  });

  test("claims a gift without a signature from the device, because the code contains the key", async () => {
    const { ledger, device, wallet } = await deviceWallet();
    ledger.fund(bob.defaultSubaddress, [3n * MOB]);
    await using giver = await walletOf(bob, ledger);
    const gift = await giver.gifts.create(MOB);
    await (await wallet.gifts.claim(gift.code)).confirmed();
    expect((await wallet.sync()).balance().total).toBe(11n * MOB - FEE);
    expect(device.prompts).toEqual(["sync"]);
  });

  test("rejects what the app cannot sign before it prompts", async () => {
    const { ledger, device, wallet } = await deviceWallet([2n ** 63n]);
    const unsupported = (text: string) => ({
      code: "DeviceUnsupported",
      message: expect.stringContaining(text),
    });
    await expect(wallet.pay(toBob)).rejects.toMatchObject(unsupported("send a smaller amount"));
    for (const version of [0, 1]) {
      ledger.blockVersion = version;
      await expect(wallet.pay(toBob)).rejects.toMatchObject(unsupported(`uses version ${version}`));
    }
    ledger.blockVersion = 4;
    await expect(wallet.gifts.create(MOB)).rejects.toMatchObject({ code: "SpendKeyNeeded" });
    await expect(wallet.swaps.offer(MOB, { value: 1n, tokenId: 1n })).rejects.toMatchObject({
      code: "SpendKeyNeeded",
    });
    expect(device.prompts).toEqual(["sync"]);
  });

  test("derives the same Fog address as the recovery phrase", async () => {
    const { account, signer } = await deviceWallet();
    const fog = { reportUrl: FOG_URLS[0]!, reportId: "", authoritySpki: Uint8Array.of(1, 2, 3) };
    expect(String(await signer.subaddressKeys(7n, { fog }))).toBe(
      String(account.withFog(fog).subaddress(7n)),
    );
    expect(await signer.subaddressKeys(7n)).toEqual(account.subaddress(7n));
  });
});
