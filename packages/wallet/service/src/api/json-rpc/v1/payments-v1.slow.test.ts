import { expect, test, vi } from "vitest";
import type { Answer } from "../../../testing/api-client.ts";
import { FEE, MOB, synced } from "../../../testing/test-engine.ts";
import { openV1Wallet } from "../../../testing/v1-wallet.ts";

test("an idempotency key pays once, and is never ignored", async () => {
  await using wallet = await openV1Wallet();
  const { client } = wallet;
  const [{ account_id }, payee] = [await wallet.account([5n * MOB, 5n * MOB]), await wallet.account()];
  const order = {
    account_id,
    addresses_and_values: [[payee.address, `${MOB}`]],
    idempotency_key: "withdrawal-1",
  };
  const { transaction_log_id, tx_proposal } = await client.call("build_transaction", order);
  await client.refusal("submit_transaction", { tx_proposal, idempotency_key: "withdrawal-2" });
  await client.call("submit_transaction", { tx_proposal, idempotency_key: "withdrawal-1" });
  expect((await client.call("build_and_submit_transaction", order)).transaction_log).toMatchObject({
    transaction_log_id,
  });
  expect(await wallet.unspent(payee)).toBe(MOB);

  const other = { ...order, addresses_and_values: [[payee.address, "1"]] };
  expect((await client.refusal("build_and_submit_transaction", other)).data.code).toBe(
    "IdempotencyKeyReused",
  );
  const gift = { account_id, value_pmob: `${MOB}`, idempotency_key: "gift-1" };
  expect((await client.refusal("build_gift_code", gift)).data.details).toContain("idempotency_key");
});

test("an output is split into equal outputs at an assigned address", async () => {
  await using wallet = await openV1Wallet();
  const { client } = wallet;
  const owner = await wallet.account([9n * MOB, 4n * MOB]);
  const { account_id } = owner;
  const { address } = await client.call("assign_address_for_account", { account_id });
  const [txo_id, larger] = (await client.call("get_txos_for_account", { account_id })).txo_ids;
  const split = { txo_id, output_values: [`${MOB}`, `${MOB}`, `${MOB}`], destination_subaddress_index: "2" };
  const tooMuch = { ...split, output_values: [`${5n * MOB}`] };
  await client.refusal("build_split_txo_transaction", tooMuch);
  await client.call("submit_transaction", await client.call("build_split_txo_transaction", split));
  expect(await wallet.unspent(address.public_address)).toBe(3n * MOB);
  expect(await wallet.unspent(owner)).toBe(13n * MOB - FEE);
  expect((await client.call("get_txo", { txo_id: larger })).txo.spent_block_index).toBeNull();

  // Splitting an output on its own address brings that address no new funds.
  const deposits = async () =>
    (await wallet.engine.reads.deposits()).filter(({ subaddressIndex }) => subaddressIndex === 2n);
  await expect.poll(deposits).toHaveLength(3);
  const again = { ...split, txo_id: (await deposits())[0]?.txoId, output_values: ["1", "2"] };
  await client.call("submit_transaction", await client.call("build_split_txo_transaction", again));
  expect(await wallet.unspent(address.public_address)).toBe(2n * MOB + 3n);
  await synced(wallet.engine, wallet.ledger);
  expect(await deposits()).toHaveLength(3);
});

test("a proposal from another service is submitted, and logged if its account is here", async () => {
  await using builder = await openV1Wallet();
  await using wallet = await openV1Wallet(builder.ledger);
  builder.ledger.validates = true;
  const { account_id, mnemonic } = await builder.account([5n * MOB, 5n * MOB]);
  const payee = await wallet.account();
  const order = { account_id, recipient_public_address: payee.address, value_pmob: `${MOB}` };
  const build = async (): Promise<Answer> =>
    (await builder.client.call("build_transaction", order)).tx_proposal;

  expect(await wallet.client.call("submit_transaction", { tx_proposal: await build() })).toEqual({
    transaction_log: null,
  });
  expect(await wallet.unspent(payee)).toBe(MOB);

  await wallet.account([], mnemonic);
  await builder.synced();
  const tx_proposal = await build();
  const [outlay] = tx_proposal.outlay_list;
  for (const broken of [
    { outlay_index_to_tx_out_index: [["0", "9"]] },
    { outlay_list: [{ ...outlay, receiver: { ...outlay.receiver, view_public_key: "ff".repeat(32) } }] },
    { tx: { prefix: tx_proposal.tx.prefix } },
  ]) {
    const error = await wallet.client.refusal("submit_transaction", {
      tx_proposal: { ...tx_proposal, ...broken },
    });
    expect(error.data).toMatchObject({
      code: "InvalidRequest",
      details: expect.stringContaining("params.tx_proposal"),
    });
  }
  const { transaction_log } = await wallet.client.call("submit_transaction", {
    tx_proposal,
    account_id,
    comment: "rent",
  });
  expect(transaction_log).toMatchObject({
    account_id,
    comment: "rent",
    value_pmob: `${MOB}`,
    assigned_address_id: payee.address,
  });
  await vi.waitFor(
    async () =>
      expect((await wallet.engine.reads.transactionLog(transaction_log.transaction_log_id)).status).toBe(
        "succeeded",
      ),
    60_000,
  );
  expect(await wallet.unspent(payee)).toBe(2n * MOB);
});
