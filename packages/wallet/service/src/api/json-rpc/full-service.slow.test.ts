import {
  AccountKey,
  decodePrintable,
  encodePrintable,
  generateMnemonic,
  type PublicAddress,
} from "@mobilecoin-ts/account";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { memoryStore, openWallet } from "@mobilecoin-ts/sdk";
import type { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { importSignerSecrets, signerAccount, syncTxos } from "@mobilecoin-ts/transaction/offline";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { WalletEngine } from "../../model/engine.ts";
import { type Answer, ApiClient } from "../../testing/api-client.ts";
import { FEE, inStep, ledgerOfStrangers, MOB, testEngine } from "../../testing/test-engine.ts";
import { METHODS_V2 } from "./methods-v2.ts";

/** An amount that is too large for a JavaScript number to hold exactly. */
const LARGE = 2n ** 63n + 1n;

const words = generateMnemonic();
const signerWords = generateMnemonic();
const alice = AccountKey.fromMnemonic(words);
const code = (address: PublicAddress) => encodePrintable({ kind: "publicAddress", address });

let ledger: MemoryLedger;
let engine: WalletEngine;
let client: ApiClient;
const call = (method: string, params?: object) => client.call(method, params);
const rejection = (method: string, params: object) => client.refusal(method, params);

beforeAll(async () => {
  ledger = ledgerOfStrangers();
  engine = await testEngine({ network: ledger });
  client = new ApiClient(engine);
});

afterAll(() => engine.close());

let aliceId: string;
let customer: string;

describe("accounts", () => {
  test("can be created, listed, queried and removed", async () => {
    const { account } = await call("import_account", {
      mnemonic: words,
      name: "Alice",
      first_block_index: "0",
    });
    expect(account).toMatchObject({
      name: "Alice",
      main_address: code(alice.defaultSubaddress),
      key_derivation_version: "2",
    });
    aliceId = account.id;
    const { account: created } = await call("create_account", { name: null });
    const { account_ids } = await call("get_accounts");
    expect(account_ids).toEqual([aliceId, created.id]);
    expect((await call("get_accounts", { offset: 1, limit: 5 })).account_ids).toEqual([created.id]);
    await call("update_account_name", { account_id: created.id, name: "Bob" });
    expect((await call("get_account_status", { account_id: created.id })).account.name).toBe("Bob");
    expect((await call("remove_account", { account_id: created.id })).removed).toBe(true);
    const { data } = await rejection("get_account_status", { account_id: created.id });
    expect(data).toMatchObject({
      code: "AccountNotFound",
      server_error: `Database(AccountNotFound("${created.id}"))`,
    });
  });

  test("that already exist are identified in the fields that clients check", async () => {
    const { code, message, data } = await rejection("import_account", { mnemonic: words });
    expect([code, message]).toEqual([-32603, "InternalError"]);
    expect(data.server_error).toMatch(`AccountAlreadyExists("${aliceId}")`);
  });

  test("export their secrets in full-service's format", async () => {
    const { account_secrets } = await call("export_account_secrets", { account_id: aliceId });
    expect(account_secrets).toMatchObject({
      mnemonic: words,
      account_key: { spend_private_key: `0a20${bytesToHex(alice.spendPrivateKey.toBytes())}` },
    });
    const entropy = "07".repeat(32);
    const { account } = await call("import_account_from_legacy_root_entropy", { entropy });
    const exported = await call("export_account_secrets", { account_id: account.id });
    expect(exported.account_secrets).toMatchObject({ entropy, mnemonic: null, key_derivation_version: "1" });
  });
});

describe("addresses", () => {
  test("can be assigned to customers and looked up", async () => {
    const { address } = await call("assign_address_for_account", {
      account_id: aliceId,
      metadata: "customer 7",
    });
    customer = address.public_address_b58;
    expect(address).toMatchObject({ metadata: "customer 7", subaddress_index: "2" });
    expect(await call("get_address", { public_address_b58: customer })).toEqual({ address });
    expect(await call("get_address_for_account", { account_id: aliceId, index: 2 })).toEqual({ address });
    const change = await call("get_address_for_account", { account_id: aliceId, index: -2 });
    expect(change.address.subaddress_index).toBe("18446744073709551614");
    const { public_addresses } = await call("get_addresses", { account_id: aliceId, offset: 0, limit: 3 });
    expect(public_addresses).toContain(customer);
    const { details, address_hash } = await call("get_address_details", { address: customer });
    expect(details).toMatchObject({ fog_report_url: null, fog_authority_sig: null });
    expect(await call("verify_address", { address: customer })).toEqual({ verified: true, address_hash });
    expect(await call("verify_address", { address: "x" })).toEqual({ verified: false, address_hash: null });
  });

  test("can be encoded in payment requests", async () => {
    const amount = { value: LARGE.toString(), token_id: "1" };
    const request = { account_id: aliceId, subaddress_index: 2, amount, memo: "thanks" };
    const { payment_request_b58 } = await call("create_payment_request", request);
    expect(await call("check_b58_type", { b58_code: payment_request_b58 })).toEqual({
      b58_type: "PaymentRequest",
      data: { public_address_b58: customer, value: LARGE.toString(), token_id: "1", memo: "thanks" },
    });
  });
});

describe("payments", () => {
  const bob = AccountKey.random();
  let logId: string;

  test("are received with full precision", async () => {
    const content = decodePrintable(customer);
    if (content.kind !== "publicAddress") throw new TypeError("no address");
    ledger.fund(content.address, [10n * MOB, 3n * MOB, 2n * MOB]);
    ledger.fund(content.address, [LARGE], 1n);
    await inStep(engine, ledger);
    const { balance_per_token } = await call("get_balance", { account_id: aliceId });
    expect(balance_per_token).toMatchObject({
      0: { unspent: (15n * MOB).toString(), max_spendable: (15n * MOB - FEE).toString() },
      1: { unspent: LARGE.toString() },
    });
    const status = await call("get_address_status", { address: customer });
    expect(status.balance_per_token[1].unspent).toBe(LARGE.toString());
    const { txo_ids, txo_map } = await call("get_txos", { address: customer, status: "unspent", limit: 1 });
    expect(txo_map[txo_ids[0]]).toMatchObject({
      value: LARGE.toString(),
      token_id: "1",
      subaddress_index: "2",
    });
    const { txo } = await call("get_txo", { txo_id: txo_ids[0] });
    expect((await call("get_txo", { txo_public_key: txo.public_key })).txo).toEqual(txo);
    expect((await call("get_txo_block_index", { public_key: txo.public_key })).block_index).toBe(
      txo.received_block_index,
    );
  });

  test("are built and submitted, and their status is reported", async () => {
    const payment = {
      account_id: aliceId,
      addresses_and_amounts: [[code(bob.defaultSubaddress), { value: MOB.toString(), token_id: "0" }]],
      idempotency_key: "order 1",
    };
    const { tx_proposal, transaction_log_id } = await call("build_transaction", payment);
    expect(transaction_log_id).toBe(tx_proposal.payload_txos[0].tx_out_public_key);
    expect((await call("build_transaction", payment)).transaction_log_id).toBe(transaction_log_id);
    logId = transaction_log_id;
    const submission = { tx_proposal, account_id: aliceId, comment: "for Bob" };
    const { transaction_log } = await call("submit_transaction", submission);
    expect(transaction_log).toMatchObject({
      id: logId,
      value_map: { 0: MOB.toString() },
      comment: "for Bob",
    });
    expect((await call("submit_transaction", { tx_proposal })).transaction_log).toBeNull();
    await inStep(engine, ledger);
    const found = await call("get_transaction_log", { transaction_log_id: logId });
    expect(found.transaction_log).toMatchObject({ status: "succeeded", idempotency_key: "order 1" });
    const range = { account_id: aliceId, min_block_index: "0", max_block_index: "1000" };
    expect((await call("get_transaction_logs", range)).transaction_log_ids).toEqual([logId]);
    expect((await call("get_transaction_logs", { min_block_index: "1000" })).transaction_log_ids).toEqual([]);
    await call("get_mc_protocol_transaction", { transaction_log_id: logId });
    expect(ledger.proposed).toHaveLength(1);
    const { receiver_receipts } = await call("create_receiver_receipts", { tx_proposal });
    expect(receiver_receipts[0].tombstone_block).toBe(tx_proposal.tombstone_block_index);
  });

  test("are made once per idempotency key", async () => {
    const payment = {
      ...{ account_id: aliceId, recipient_public_address: customer, idempotency_key: "order 2" },
      amount: { value: MOB.toString(), token_id: "0" },
    };
    const first = await call("build_and_submit_transaction", payment);
    await inStep(engine, ledger);
    const again = await call("build_and_submit_transaction", payment);
    expect(again.transaction_log.id).toBe(first.transaction_log.id);
    expect(ledger.proposed).toHaveLength(2);
    const other = { ...payment, amount: { value: "1", token_id: "0" } };
    expect((await rejection("build_and_submit_transaction", other)).data.code).toBe("IdempotencyKeyReused");
  });

  test("prove their sender to the recipients", async () => {
    const { transaction_log_ids } = await call("get_transaction_logs", { account_id: aliceId, limit: 1 });
    const [transaction_log_id] = transaction_log_ids;
    const { confirmations } = await call("get_confirmations", { transaction_log_id });
    const { txo_id, confirmation } = confirmations[0];
    const check = { account_id: aliceId, txo_id, confirmation };
    expect(await call("validate_confirmation", check)).toEqual({ validated: true });
    const other = { ...check, confirmation: "0a20".padEnd(68, "1") };
    expect(await call("validate_confirmation", other)).toEqual({ validated: false });
    const sender = { txo_id, sender_address: code(alice.defaultSubaddress) };
    expect(await call("validate_sender_memo", sender)).toEqual({ validated: true });
    expect(await call("validate_sender_memo", { txo_id, sender_address: customer })).toEqual({
      validated: false,
    });
    await call("get_mc_protocol_txo", { txo_id });
    const { txo } = await call("get_txo", { txo_id });
    expect(txo.memo).toHaveProperty("AuthenticatedSender");
  });

  test("can be tracked with receipts", async () => {
    const amount = { value: "5", token_id: "0" };
    const { tx_proposal } = await call("build_transaction", {
      account_id: aliceId,
      recipient_public_address: customer,
      amount,
    });
    const { receiver_receipts } = await call("create_receiver_receipts", { tx_proposal });
    const check = { address: customer, receiver_receipt: receiver_receipts[0] };
    const pending = await call("check_receiver_receipt_status", check);
    expect(pending.receipt_transaction_status).toBe("TransactionPending");
    await call("submit_transaction", { tx_proposal });
    await inStep(engine, ledger);
    const received = await call("check_receiver_receipt_status", check);
    expect(received).toMatchObject({ receipt_transaction_status: "TransactionSuccess", txo: { value: "5" } });
  });

  test("can burn funds, be reviewed first, and must specify a spend subaddress if the account requires one", async () => {
    const amount = { value: MOB.toString(), token_id: "0" };
    const burn = { account_id: aliceId, amount, redemption_memo_hex: "ab".repeat(64) };
    await call("build_burn_transaction", burn);
    expect(
      (await rejection("build_burn_transaction", { ...burn, redemption_memo_hex: "ab" })).data.details,
    ).toMatch(/64 bytes/);
    const payment = { account_id: aliceId, recipient_public_address: code(bob.defaultSubaddress), amount };
    const keyed = { ...payment, idempotency_key: "reviewed" };
    const outdated = await call("build_tx_blueprint", keyed);
    const { tx_blueprint_proposal } = await call("build_tx_blueprint", { ...keyed, fee_value: "800000000" });
    expect((await rejection("sign_and_submit_tx_blueprint", outdated)).data.details).toMatch(/was rebuilt/);
    await call("sign_and_submit_tx_blueprint", { tx_blueprint_proposal });
    // The earlier payments may have spent any of the customer's outputs.
    ledger.fund(alice.subaddress(2n), [MOB]);
    await inStep(engine, ledger);
    await call("set_require_spend_subaddress", { account_id: aliceId, require_spend_subaddress: true });
    expect((await rejection("build_transaction", payment)).data.code).toBe("SpendSubaddressRequired");
    const small = { value: "7", token_id: "0" };
    await call("build_transaction", { ...payment, amount: small, spend_subaddress: customer });
    await call("set_require_spend_subaddress", { account_id: aliceId, require_spend_subaddress: false });
  });

  test("from view-only accounts are built for offline signing", async () => {
    // Another service holds the spend key, and creates the request that imports the account here as view-only.
    const carol = AccountKey.fromMnemonic(signerWords);
    await using elsewhere = await testEngine({ network: ledger });
    const { id } = await elsewhere.importAccount({ mnemonic: signerWords }, { name: "Carol" });
    const importRequestMethod = "create_view_only_account_import_request";
    const request = await new ApiClient(elsewhere).call(importRequestMethod, { account_id: id });
    const { method, params } = request.json_rpc_request;
    expect((await call(method, params)).account).toMatchObject({ id, name: "Carol", view_only: true });
    ledger.fund(carol.defaultSubaddress, [3n * MOB, 2n * MOB]);
    await inStep(engine, ledger);
    const { txo_sync_request } = await call("create_view_only_account_sync_request", { account_id: id });
    expect(txo_sync_request.txos).toHaveLength(2);
    const synced_txos = keyImagesOf(txo_sync_request.txos);
    await call("sync_view_only_account", { account_id: id, synced_txos });
    const amount = { value: MOB.toString(), token_id: "0" };
    const payment = { account_id: id, recipient_public_address: code(bob.defaultSubaddress), amount };
    await call("build_unsigned_transaction", payment);
    await call("build_unsigned_burn_transaction", { account_id: id, amount });
    expect((await rejection("build_transaction", payment)).data.details).toMatch(
      /build_unsigned_transaction/,
    );
  });
});

/** Returns the offline signer's response. */
function keyImagesOf(txos: readonly { subaddress: string; tx_out_public_key: string }[]) {
  const account = signerAccount(importSignerSecrets(signerWords), 0);
  const request = {
    accountId: new Uint8Array(32),
    txos: txos.map(({ subaddress, tx_out_public_key }) => ({
      subaddress: BigInt(subaddress),
      txOutPublicKey: hexToBytes(tx_out_public_key),
    })),
  };
  return syncTxos(account, request).txos.map(({ txOutPublicKey, keyImage }) => ({
    tx_out_public_key: bytesToHex(txOutPublicKey),
    key_image: bytesToHex(keyImage),
  }));
}

describe("the ledger", () => {
  test("can be queried by explorers and by clients that build transactions", async () => {
    const { block_contents } = await call("get_block", { block_index: "0" });
    const [output] = block_contents.outputs;
    expect((await call("get_block", { txo_public_key: output.public_key })).block.index).toBe("0");
    expect((await call("get_blocks", { first_block_index: "1", limit: 2 })).blocks).toHaveLength(2);
    expect((await call("get_blocks", { first_block_index: "100000", limit: 2 })).blocks).toEqual([]);
    expect((await rejection("get_blocks", { first_block_index: "1", limit: 101 })).data.details).toMatch(
      /100/,
    );
    const recent = await call("get_recent_blocks", {});
    const spending = recent.block_contents.find(({ key_images }: Answer) => key_images.length > 0);
    const [byKey] = (await call("search_ledger", { query: output.public_key })).results;
    expect(byKey).toMatchObject({
      result_type: "TxOut",
      tx_out: { global_tx_out_index: "0" },
      key_image: null,
    });
    const [byImage] = (await call("search_ledger", { query: spending.key_images[0] })).results;
    expect(byImage).toMatchObject({ result_type: "KeyImage", tx_out: null });
    expect((await call("search_ledger", { query: "lost" })).results).toEqual([]);
    const { membership_proofs } = await call("get_txo_membership_proofs", { outputs: [output] });
    expect(membership_proofs[0].index).toBe("0");
    expect((await call("sample_mixins", { num_mixins: 3, excluded_outputs: [output] })).mixins).toHaveLength(
      3,
    );
  });

  test("validates proofs of reserve", async () => {
    ledger.fund(alice.defaultSubaddress, [MOB]);
    const publicKey = ledger.newest.publicKey;
    await using wallet = await openWallet({ network: ledger, account: alice, store: memoryStore() });
    const sci_proto = bytesToHex(await wallet.proveReserve(publicKey));
    expect(await call("validate_proof_of_reserve_sci", { sci_proto })).toMatchObject({
      ...{ status: "valid", tx_out_public_key: bytesToHex(publicKey) },
      amount: { value: MOB.toString(), token_id: "0" },
    });
  });
});

describe("the service", () => {
  test("reports its sync status and version", async () => {
    await inStep(engine, ledger);
    await expect
      .poll(() => call("get_wallet_status"))
      .toMatchObject({
        wallet_status: { is_synced_all: true },
        sync_status: { state: "synced", blocks_behind: "0" },
      });
    expect((await call("get_network_status")).network_status.fees[0]).toBe(FEE.toString());
    expect((await call("get_token_metadata")).verified).toBe(true);
    expect((await call("version")).number).toEqual(["1", "2", "3", "pre.0"]);
    expect(await call("recover_account", { account_id: aliceId })).toMatchObject({
      coverage: { recovery: null },
    });
    await call("resync_account", { account_id: aliceId });
  });

  test("has every method exercised by these tests", () => {
    const elsewhere = [
      "build_and_submit_sweep",
      "cancel_transaction",
      "set_next_subaddress_index",
      "import_view_only_account_from_hardware_wallet",
      "create_view_only_account_import_request",
    ];
    const all = METHODS_V2.map(({ name }) => name).filter((name) => !elsewhere.includes(name));
    expect([...client.called].sort()).toEqual(all.sort());
  });
});

test("no secret from these tests appears in a log or an error", async () => {
  await rejection("import_account", { mnemonic: words.replace(/ \w+$/, " abandonn") });
  await rejection("import_account", { mnemonic: `${words} zoo` });
  await rejection("import_account_from_legacy_root_entropy", { entropy: "7".repeat(63) });
  const keys = { view_private_key: "f".repeat(64), spend_public_key: "0".repeat(64) };
  await rejection("import_view_only_account", keys);
  const privateKeys = [alice.viewPrivateKey, alice.spendPrivateKey].map((key) => bytesToHex(key.toBytes()));
  const all = client.output.join("\n");
  expect(client.output.length).toBeGreaterThan(50);
  for (const secret of [words.slice(0, 40), "abandonn", "7777777", "fffffff", ...privateKeys]) {
    expect(all).not.toContain(secret);
  }
});
