import { generateKeyPairSync } from "node:crypto";
import { AccountKey, encodePrintable, generateMnemonic } from "@mobilecoin-ts/account";
import { GIFT_WARNINGS } from "@mobilecoin-ts/sdk/internal";
import { expect, test, vi } from "vitest";
import type { Answer } from "../../../testing/api-client.ts";
import { FEE, MOB } from "../../../testing/test-engine.ts";
import { openV1Wallet } from "../../../testing/v1-wallet.ts";
import { METHODS_V1 } from "./methods-v1.ts";

test("all 45 methods of full-service and its three aliases are served", () => {
  const names =
    `assign_address_for_account build_and_submit_transaction build_gift_code build_split_txo_transaction
    build_transaction check_b58_type check_gift_code_status check_receiver_receipt_status claim_gift_code create_account
    create_payment_request create_receiver_receipts export_account_secrets get_account get_account_status
    get_address_for_account get_addresses_for_account get_all_accounts get_all_gift_codes get_all_transaction_logs_for_block
    get_all_transaction_logs_ordered_by_block get_all_txos_for_address get_balance_for_account get_balance_for_address
    get_block get_confirmations get_gift_code get_mc_protocol_transaction get_mc_protocol_txo get_network_status
    get_transaction_log get_transaction_logs_for_account get_txo get_txos_for_account get_wallet_status import_account
    import_account_from_legacy_root_entropy remove_account remove_gift_code submit_gift_code submit_transaction
    update_account_name validate_confirmation verify_address version
    get_all_addresses_for_account get_all_transaction_logs_for_account get_all_txos_for_account`.split(/\s+/);
  expect(names).toHaveLength(48);
  expect(METHODS_V1.map(({ name }) => name).sort()).toEqual(names.sort());
});

test("only a view-only account's secrets have the warning about gift codes", async () => {
  await using wallet = await openV1Wallet();
  const exportSecrets = (account_id: string) => wallet.client.call("export_account_secrets", { account_id });
  const viewOnly = await wallet.engine.importAccount(
    { viewAccountKey: AccountKey.random().viewAccountKey() },
    {},
  );
  expect((await exportSecrets(viewOnly.id)).warning).toBe(GIFT_WARNINGS.possible);
  expect(await exportSecrets((await wallet.account()).account_id)).not.toHaveProperty("warning");
});

test("accounts are created, renamed, exported, removed and imported", async () => {
  await using wallet = await openV1Wallet();
  const { client } = wallet;
  const { account_id } = (await client.call("create_account", { name: "first" })).account;
  const entropy = "c5".repeat(32);
  const { account: legacy } = await client.call("import_account_from_legacy_root_entropy", {
    entropy,
    first_block_index: "1",
    next_subaddress_index: "5",
  });
  expect(legacy).toMatchObject({
    key_derivation_version: "1",
    first_block_index: "1",
    next_subaddress_index: "5",
  });
  await client.call("update_account_name", { account_id, name: "bot" });
  expect(await client.call("get_all_accounts")).toMatchObject({
    account_ids: [account_id, legacy.account_id],
    account_map: { [account_id]: { object: "account", name: "bot" } },
  });
  expect(await client.call("get_account_status", { account_id })).toMatchObject({
    account: { account_id },
    balance: { object: "balance", unspent_pmob: "0" },
  });

  const secretsOf = async (account_id: string) =>
    (await client.call("export_account_secrets", { account_id })).account_secrets;
  expect(await secretsOf(legacy.account_id)).toMatchObject({ entropy, mnemonic: null });
  const secrets = await secretsOf(account_id);
  expect(secrets).toMatchObject({
    object: "account_secrets",
    entropy: null,
    account_key: { object: "account_key" },
  });
  expect(secrets).not.toHaveProperty("view_account_key");
  await client.call("remove_account", { account_id });
  expect((await client.refusal("get_account", { account_id })).data.server_error).toContain(
    "AccountNotFound",
  );
  expect((await wallet.account([], secrets.mnemonic)).account_id).toBe(account_id);
});

test("lists have 100 items per page by default, and only MOB outputs, newest first", async () => {
  await using wallet = await openV1Wallet();
  const { client, ledger } = wallet;
  const { account_id, address, key } = await wallet.account();
  ledger.fund(key.defaultSubaddress, Array<bigint>(101).fill(1n));
  ledger.fund(key.defaultSubaddress, [7n]);
  ledger.fund(key.defaultSubaddress, [9n], 1n);
  await wallet.synced();

  const { txo_ids, txo_map } = await client.call("get_all_txos_for_account", { account_id });
  expect(txo_ids).toHaveLength(100);
  expect(txo_map[txo_ids[0]]).toMatchObject({
    value_pmob: "7",
    received_account_id: account_id,
    account_status_map: { [account_id]: { txo_type: "txo_type_received", txo_status: "txo_status_unspent" } },
  });
  const page = { account_id, offset: "2", limit: "5" };
  expect((await client.call("get_txos_for_account", page)).txo_ids).toEqual(txo_ids.slice(2, 7));
  expect((await client.call("get_txos_for_account", { account_id, status: "spent" })).txo_ids).toEqual([]);
  const all = (await client.call("get_all_txos_for_address", { address })).txo_ids;
  expect(all).toHaveLength(102);

  const logs = await client.call("get_all_transaction_logs_for_account", { account_id });
  expect(logs.transaction_log_ids).toEqual(all.toSorted().slice(0, 100));
  expect(Object.keys(logs.transaction_log_map)).toEqual(all);
  const logPage = await client.call("get_transaction_logs_for_account", page);
  expect(logPage.transaction_log_ids).toEqual(all.toSorted().slice(2, 7));

  const large = await client.call("import_account_from_legacy_root_entropy", {
    entropy: "01".repeat(32),
    next_subaddress_index: "120",
  });
  const addresses = await client.call("get_all_addresses_for_account", {
    account_id: large.account.account_id,
  });
  expect(addresses.public_addresses).toHaveLength(100);
  expect(addresses.address_map[large.account.main_address]).toMatchObject({
    object: "address",
    subaddress_index: "0",
  });
});

test("a payment has a sent log for the payer and a received log for each output", async () => {
  await using wallet = await openV1Wallet();
  const { client } = wallet;
  const [payer, payee] = [await wallet.account([5n * MOB]), await wallet.account()];
  const [input]: Answer[] = Object.values(
    (await client.call("get_all_txos_for_address", { address: payer.address })).txo_map,
  );
  const order = {
    account_id: payer.account_id,
    recipient_public_address: payee.address,
    value_pmob: `${MOB}`,
  };
  const { transaction_log_id } = (await client.call("build_and_submit_transaction", order)).transaction_log;
  const logOf = async (id: string) =>
    (await client.call("get_transaction_log", { transaction_log_id: id })).transaction_log;
  await vi.waitFor(
    async () => expect((await logOf(transaction_log_id)).status).toBe("tx_status_succeeded"),
    60_000,
  );
  await wallet.synced();

  const sent = await logOf(transaction_log_id);
  expect(sent).toMatchObject({
    direction: "tx_direction_sent",
    assigned_address_id: payee.address,
    value_pmob: `${MOB}`,
    fee_pmob: `${FEE}`,
    input_txos: [{ txo_id_hex: input.txo_id_hex, public_key: input.public_key.slice(4) }],
  });
  const [{ txo_id_hex: txo_id, public_key }] = sent.output_txos;
  expect(await logOf(txo_id)).toMatchObject({
    direction: "tx_direction_received",
    account_id: payee.account_id,
    assigned_address_id: payee.address,
    output_txos: [{ txo_id_hex: txo_id, recipient_address_id: "", value_pmob: `${MOB}`, public_key }],
    fee_pmob: null,
    finalized_block_index: sent.finalized_block_index,
    status: "tx_status_succeeded",
  });
  const change = sent.change_txos[0].txo_id_hex;
  const block = await client.call("get_all_transaction_logs_for_block", {
    block_index: sent.finalized_block_index,
  });
  expect(block.transaction_log_ids.toSorted()).toEqual([txo_id, change, transaction_log_id].sort());
  const ordered = Object.keys(
    (await client.call("get_all_transaction_logs_ordered_by_block")).transaction_log_map,
  );
  expect(ordered.slice(2)).toEqual([input.txo_id_hex, transaction_log_id]);

  const [{ confirmation, ...rest }] = (await client.call("get_confirmations", { transaction_log_id }))
    .confirmations;
  expect(rest).toMatchObject({ object: "confirmation", txo_id_hex: txo_id });
  const claim = { account_id: payee.account_id, txo_id, confirmation };
  expect(await client.call("validate_confirmation", claim)).toEqual({ validated: true });
  expect((await client.refusal("get_transaction_log", { transaction_log_id: "00" })).data.code).toBe(
    "TransactionLogNotFound",
  );
});

test("a receipt is checked with or without the fields that came with tokens", async () => {
  await using wallet = await openV1Wallet();
  const { client } = wallet;
  const [{ account_id }, { address }] = [await wallet.account([5n * MOB]), await wallet.account()];
  const order = { account_id, recipient_public_address: address, value_pmob: `${MOB}` };
  const { tx_proposal } = await client.call("build_transaction", order);
  const [receipt] = (await client.call("create_receiver_receipts", { tx_proposal })).receiver_receipts;
  expect(receipt).toMatchObject({ object: "receiver_receipt", amount: { object: "amount" } });
  const check = (amount: object) =>
    client.call("check_receiver_receipt_status", { address, receiver_receipt: { ...receipt, amount } });
  expect((await check(receipt.amount)).receipt_transaction_status).toBe("TransactionPending");

  await client.call("submit_transaction", { tx_proposal });
  await wallet.synced();
  const { commitment, masked_value } = receipt.amount;
  const success = { receipt_transaction_status: "TransactionSuccess", txo: { value_pmob: `${MOB}` } };
  expect(await check(receipt.amount)).toMatchObject(success);
  expect(await check({ commitment, masked_value })).toMatchObject(success);
  expect((await check({ commitment, masked_value: "1" })).receipt_transaction_status).toBe(
    "FailedAmountDecryption",
  );
});

test("a payment request reports its token only if it is not MOB", async () => {
  await using wallet = await openV1Wallet();
  const { account_id, address } = await wallet.account();
  const check = (b58_code: string) => wallet.client.call("check_b58_type", { b58_code });
  const created = await wallet.client.call("create_payment_request", {
    account_id,
    amount_pmob: "42",
    memo: "tea",
  });
  expect(await check(created.payment_request_b58)).toEqual({
    b58_type: "PaymentRequest",
    data: { public_address_b58: address, value: "42", memo: "tea" },
  });
  const request = {
    address: AccountKey.random().defaultSubaddress,
    value: 1n,
    tokenId: 1n,
    memo: "",
    paymentId: 0n,
  };
  expect((await check(encodePrintable({ kind: "paymentRequest", request }))).data.token_id).toBe("1");
});

test("an imported Fog account exports its normalized phrase, its authority key in hex and no report id", async () => {
  await using wallet = await openV1Wallet();
  const spki = generateKeyPairSync("ed25519").publicKey.export({ format: "der", type: "spki" });
  const mnemonic = generateMnemonic();
  const { account } = await wallet.client.call("import_account", {
    mnemonic: ` ${mnemonic}\n`,
    fog_report_url: "fog://fog.example",
    fog_report_id: "ignored",
    fog_authority_spki: spki.toString("base64"),
  });
  const exported = await wallet.client.call("export_account_secrets", { account_id: account.account_id });
  expect(exported.account_secrets).toMatchObject({
    mnemonic,
    account_key: {
      fog_report_url: "fog://fog.example",
      fog_report_id: "",
      fog_authority_spki: spki.toString("hex"),
    },
  });
});
