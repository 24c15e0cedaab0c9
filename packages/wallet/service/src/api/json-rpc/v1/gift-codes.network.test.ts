import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { openWallet } from "@mobilecoin-ts/sdk";
import { expect, test, vi } from "vitest";
import { printableAddress } from "../../../model/shapes.ts";
import { ApiClient } from "../../../testing/api-client.ts";
import { FEE, inStep, ledgerOfStrangers, MOB, synced, testEngine } from "../../../testing/test-engine.ts";
import { openV1Wallet } from "../../../testing/v1-wallet.ts";
import { METHODS_V1 } from "./methods-v1.ts";

test("a gift code is created, listed, claimed and removed, and never logged", async () => {
  const ledger = ledgerOfStrangers();
  await using engine = await testEngine({ network: ledger });
  const client = new ApiClient(engine, METHODS_V1);
  const mnemonic = generateMnemonic();
  const { id: account_id } = await engine.importAccount({ mnemonic });
  ledger.fund(AccountKey.fromMnemonic(mnemonic).defaultSubaddress, [5n * MOB]);
  await inStep(engine, ledger);

  const order = { account_id, value_pmob: (2n * MOB).toString(), memo: "Happy birthday" };
  const { gift_code_b58, tx_proposal } = await client.call("build_gift_code", order);
  expect(tx_proposal).toMatchObject({ fee: FEE.toString(), outlay_list: [{ value: order.value_pmob }] });
  const status = () => client.call("check_gift_code_status", { gift_code_b58 });
  expect(await status()).toMatchObject({
    gift_code_status: "GiftCodeSubmittedPending",
    gift_code_value: null,
  });

  const submission = { from_account_id: account_id, gift_code_b58, tx_proposal };
  const { gift_code } = await client.call("submit_gift_code", submission);
  expect(gift_code).toMatchObject({ object: "gift_code", value_pmob: order.value_pmob, memo: order.memo });
  await inStep(engine, ledger);
  expect(await status()).toMatchObject({
    gift_code_status: "GiftCodeAvailable",
    gift_code_value: Number(2n * MOB),
  });
  expect(await client.call("get_all_gift_codes")).toEqual({ gift_codes: [gift_code] });

  const { txo_id } = await client.call("claim_gift_code", { gift_code_b58, account_id });
  expect(txo_id).toMatch(/^[0-9a-f]{64}$/);
  await inStep(engine, ledger);
  expect(await status()).toMatchObject({ gift_code_status: "GiftCodeClaimed" });
  expect(await client.call("remove_gift_code", { gift_code_b58 })).toEqual({ removed: true });
  expect((await client.refusal("get_gift_code", { gift_code_b58 })).data.code).toBe("GiftCodeNotFound");
  await client.refusal("claim_gift_code", { gift_code_b58: `${gift_code_b58}x`, account_id });
  expect(client.output.join("\n")).not.toContain(gift_code_b58.slice(0, 40));
});

type V1Wallet = Awaited<ReturnType<typeof openV1Wallet>>;

/** Returns the code of a funded gift of 2 MOB. */
async function fundedGift(wallet: V1Wallet, memo = "tea"): Promise<string> {
  const { account_id } = await wallet.account([5n * MOB]);
  const built = await wallet.client.call("build_gift_code", { account_id, value_pmob: `${2n * MOB}`, memo });
  await wallet.client.call("submit_gift_code", { ...built, from_account_id: account_id });
  await wallet.synced();
  return built.gift_code_b58;
}

test("a gift must exceed the minimum fee when it is built and when it is first submitted", async () => {
  await using wallet = await openV1Wallet();
  const { client, ledger } = wallet;
  const { account_id } = await wallet.account([5n * MOB]);
  const order = (value: bigint) => ({ account_id, value_pmob: `${value}`, fee: `${2n * FEE}` });
  const tooSmall = { code: "InvalidPayment", details: expect.stringContaining("too small to claim") };
  expect((await client.refusal("build_gift_code", order(FEE))).data).toMatchObject(tooSmall);

  const built = await client.call("build_gift_code", order(FEE + 1n));
  const submission = { ...built, from_account_id: account_id };
  const setFee = (fee: bigint) => {
    ledger.minimumFees = new Map([[0n, fee]]);
  };
  setFee(FEE + 1n);
  expect((await client.refusal("submit_gift_code", submission)).data).toMatchObject(tooSmall);
  expect(await client.call("get_all_gift_codes")).toEqual({ gift_codes: [] });

  setFee(FEE);
  const submitted = await client.call("submit_gift_code", submission);
  await wallet.synced();
  setFee(FEE + 1n);
  expect(await client.call("submit_gift_code", submission)).toEqual(submitted);
});

test("a claim assigns one labelled address, appears only as received, and cannot be repeated once final", async () => {
  await using wallet = await openV1Wallet();
  const { client } = wallet;
  const { account_id } = await wallet.account();
  const claim = { account_id, gift_code_b58: await fundedGift(wallet) };

  const { txo_id } = await client.call("claim_gift_code", claim);

  const { address: assigned } = await client.call("get_address_for_account", { account_id, index: 2 });
  expect(assigned.metadata).toBe('{"gift_code_memo":"tea"}');
  const { transaction_log_map } = await client.call("get_transaction_logs_for_account", { account_id });
  expect(Object.values(transaction_log_map)).toMatchObject([
    {
      transaction_log_id: txo_id,
      direction: "tx_direction_received",
      assigned_address_id: assigned.public_address,
    },
  ]);
  expect((await client.refusal("claim_gift_code", claim)).data).toMatchObject({
    code: "GiftUnavailable",
    server_error: "GiftCodeClaimed",
  });
  expect((await client.call("get_account", { account_id })).account.next_subaddress_index).toBe("3");
});

/** Returns the code of a gift of 2 MOB from the SDK. */
async function fundedSdkGift({ ledger, synced }: V1Wallet, account = AccountKey.random()): Promise<string> {
  ledger.fund(account.defaultSubaddress, [5n * MOB]);
  await using giver = await openWallet({ account, network: ledger });
  const { code } = await giver.gifts.create(2n * MOB);
  await synced();
  return code;
}

const KINDS = [
  ["a transfer code", fundedGift],
  ["the SDK's code", fundedSdkGift],
] as const;

test.for(KINDS)(
  "the claim of %s pays the given address, even in another account or wallet",
  async ([, fund]) => {
    await using wallet = await openV1Wallet();
    await using elsewhere = await openV1Wallet(wallet.ledger);
    wallet.ledger.validates = true;
    const claimant = await wallet.account();
    const { account_id } = claimant;
    const customer = (await wallet.client.call("assign_address_for_account", { account_id })).address
      .public_address;
    const recipients = [
      [wallet, customer],
      [wallet, (await wallet.account()).address],
      [elsewhere, (await elsewhere.account()).address],
    ] as const;
    for (const [owner, address] of recipients) {
      const gift_code_b58 = await fund(wallet);
      const proposals = wallet.ledger.proposed.length;
      const { txo_id } = await wallet.client.call("claim_gift_code", { account_id, gift_code_b58, address });
      expect(wallet.ledger.proposed).toHaveLength(proposals + 1);
      expect(await owner.unspent(address)).toBe(2n * MOB - FEE);
      expect((await owner.client.call("get_all_txos_for_address", { address })).txo_ids).toEqual([txo_id]);
    }
  },
);

test.for(KINDS)(
  "%s pays an outside address once, even one that has an assigned spend key",
  async ([, fund]) => {
    await using wallet = await openV1Wallet();
    const { id: account_id, mainAddress } = await wallet.engine.createAccount();
    const { viewPublicKey } = AccountKey.random().defaultSubaddress;
    const address = printableAddress({ ...mainAddress, viewPublicKey });
    const claim = { account_id, gift_code_b58: await fund(wallet), address };
    await wallet.client.call("claim_gift_code", claim);
    expect(await wallet.unspent({ account_id })).toBe(0n);
    const proposals = wallet.ledger.proposed.length;
    expect((await wallet.client.refusal("claim_gift_code", claim)).data.server_error).toBe("GiftCodeClaimed");
    expect(wallet.ledger.proposed).toHaveLength(proposals);
  },
);

test("a view-only account claims the SDK's code, even one that another account of the service has funded", async () => {
  await using wallet = await openV1Wallet();
  const accountKey = AccountKey.random();
  const giver = await wallet.engine.importAccount({ accountKey });
  const { id: account_id } = await wallet.engine.importAccount({
    viewAccountKey: AccountKey.random().viewAccountKey(),
  });
  await wallet.client.call("claim_gift_code", {
    account_id,
    gift_code_b58: await fundedSdkGift(wallet, accountKey),
  });
  expect(await wallet.unspent({ account_id })).toBe(2n * MOB - FEE);
  expect(await wallet.unspent({ account_id: giver.id })).toBe(3n * MOB - FEE);
});

test.for(KINDS)(
  "an outside claim of %s fails if the fee takes it all, or if another claim wins",
  async ([, fund]) => {
    await using wallet = await openV1Wallet();
    const { ledger, client } = wallet;
    const { account_id } = await wallet.account();
    const address = printableAddress(AccountKey.random().defaultSubaddress);
    const claim = { account_id, gift_code_b58: await fund(wallet), address };
    ledger.minimumFees = new Map([[0n, 2n * MOB]]);
    expect((await client.refusal("claim_gift_code", claim)).data.code).toBe("InsufficientFunds");

    ledger.minimumFees = new Map([[0n, FEE]]);
    await using rival = await openWallet({ account: AccountKey.random(), network: ledger });
    vi.spyOn(ledger, "propose").mockImplementationOnce(async () => {
      await (await rival.gifts.claim(claim.gift_code_b58)).confirmed();
      return { accepted: true, blockCount: (await ledger.networkState()).blockCount };
    });
    expect((await client.refusal("claim_gift_code", claim)).data.server_error).toBe("GiftCodeClaimed");
  },
);

test("a view-only account claims a gift, even one with a long memo", async () => {
  await using wallet = await openV1Wallet();
  const viewAccountKey = AccountKey.random().viewAccountKey();
  const { id: account_id } = await wallet.engine.importAccount({
    viewAccountKey,
  });
  await wallet.client.call("claim_gift_code", {
    account_id,
    gift_code_b58: await fundedGift(wallet, "x".repeat(1500)),
  });
  expect(await wallet.unspent({ account_id })).toBe(2n * MOB - FEE);
});

test("a gift code cannot be submitted with another gift's transaction, or claimed before it is funded", async () => {
  await using wallet = await openV1Wallet();
  const { client } = wallet;
  const owner = await wallet.account([5n * MOB, 5n * MOB]);
  const { account_id } = owner;
  await client.refusal("build_gift_code", { account_id, value_pmob: `${MOB}`, memo: "€".repeat(9000) });
  expect(await Array.fromAsync(wallet.engine.reads.transactionLogs())).toEqual([]);
  const build = () => client.call("build_gift_code", { account_id, value_pmob: `${MOB}` });
  const [{ gift_code_b58 }, { tx_proposal }] = [await build(), await build()];
  const submission = { from_account_id: account_id, gift_code_b58, tx_proposal };
  expect((await client.refusal("submit_gift_code", submission)).data.code).toBe("InvalidGift");
  expect((await client.refusal("claim_gift_code", { account_id, gift_code_b58 })).data).toMatchObject({
    server_error: "GiftCodeNotYetAvailable",
    retryable: true,
  });
  expect(await client.call("get_all_gift_codes")).toEqual({ gift_codes: [] });
  expect(await wallet.unspent(owner)).toBe(10n * MOB);
});

test("of concurrent claims by two accounts, only one succeeds", async () => {
  await using wallet = await openV1Wallet();
  const gift_code_b58 = await fundedGift(wallet);
  const accounts = [await wallet.account(), await wallet.account()];
  const [, { data }] = await Promise.all([
    wallet.client.call("claim_gift_code", { gift_code_b58, account_id: accounts[0]!.account_id }),
    wallet.client.refusal("claim_gift_code", { gift_code_b58, account_id: accounts[1]!.account_id }),
  ]);
  expect(data).toMatchObject({ code: "GiftUnavailable", retryable: true, facts: { state: "pending" } });
});

test("a rejected claim has an unknown outcome, and a retry reports that it was paid", async () => {
  await using wallet = await openV1Wallet();
  const { client, ledger } = wallet;
  const { account_id } = await wallet.account();
  const claim = { account_id, gift_code_b58: await fundedGift(wallet) };
  const other = { ...claim, account_id: (await wallet.account()).account_id };
  const propose = vi
    .spyOn(ledger, "propose")
    .mockResolvedValue({ accepted: false, result: "InvalidInputRules", message: "rejected" });
  const { data } = await client.refusal("claim_gift_code", claim);
  expect(data.facts.outcome).toBe("unknown");
  expect(data.details).not.toContain("idempotency_key");

  const [tx] = propose.mock.calls[0]!;
  propose.mockRestore();
  await ledger.propose(tx);
  await synced(wallet.engine, ledger);
  const [deposit] = (await wallet.engine.reads.deposits()).filter(
    ({ accountId }) => accountId === account_id,
  );
  expect((await client.refusal("claim_gift_code", claim)).data).toMatchObject({
    server_error: "GiftCodeClaimed",
    facts: { outcome: "paid", txo_id: deposit!.txoId, public_key: bytesToHex(deposit!.publicKey) },
  });
  expect((await client.refusal("claim_gift_code", other)).data.facts).toEqual({ state: "claimed" });
});

test("a claim that hangs in one engine does not block another engine", async () => {
  await using stalled = await openV1Wallet();
  await using other = await openV1Wallet();
  const gift_code_b58 = await fundedGift(stalled);
  const [first, second] = [await stalled.account([]), await other.account([])];
  const read = vi.spyOn(stalled.engine.reads, "findPaymentLog").mockReturnValue(new Promise(() => {}));
  void stalled.client.call("claim_gift_code", { gift_code_b58, account_id: first.account_id });
  await expect.poll(() => read.mock.calls.length).toBeGreaterThan(0);
  const { data } = await other.client.refusal("claim_gift_code", {
    gift_code_b58,
    account_id: second.account_id,
  });
  expect(data.code).toBe("GiftUnavailable");
});
