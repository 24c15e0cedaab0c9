import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { AccountKey, burnAddress, encodePrintable, type PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import {
  decodeUnsignedTx,
  decryptMemo,
  encodeTxBlueprint,
  parseMemo,
  reservedSubaddresses,
  type TxBlueprintOutput,
  txCodec,
  txOutCodec,
  validateSenderMemo,
} from "@mobilecoin-ts/transaction";
import { startWalletService, type WalletService } from "@mobilecoin-ts/wallet-service";
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from "vitest";
import { runWords } from "../../../program.ts";

const MOB = 10n ** 12n;
const directory = mkdtempSync(join(tmpdir(), "signer-requests-"));
const path = (name: string) => join(directory, `${name}.json`);
const load = (name: string) => JSON.parse(readFileSync(path(name), "utf8"));
const network = new MemoryLedger();
const payeeAccount = AccountKey.random();
const payee = payeeAccount.defaultSubaddress;
let service: WalletService;
let accountId: string;

async function post(request: object) {
  const headers = { "content-type": "application/json" };
  const response = await fetch(`${service.url}/wallet/v2`, {
    method: "POST",
    headers,
    body: JSON.stringify(request),
  });
  return JSON.parse(await response.text());
}

const call = (method: string, params: object) => post({ jsonrpc: "2.0", id: 1, method, params });

async function signer(...args: readonly string[]): Promise<void> {
  await runWords(["signer", ...args], { terminal: { out: new PassThrough(), err: new PassThrough() } });
}

/** Passes a request through a command of the signer, with the option names of full-service's signer. */
async function runSigner(command: string, request: object, ...flags: readonly string[]) {
  writeFileSync(path("request"), JSON.stringify(request));
  const files = ["--input", path("request"), "--output", path(command)];
  await signer(
    "-a",
    path("secrets"),
    command,
    ...files,
    ...(command === "sign-tx" ? ["--yes"] : []),
    ...flags,
  );
  return load(command);
}

const balance = async () =>
  (await call("get_account_status", { account_id: accountId })).result.balance_per_token[0];

const build = (value: bigint | string, address: PublicAddress = payee) =>
  call("build_unsigned_transaction", {
    account_id: accountId,
    recipient_public_address: encodePrintable({ kind: "publicAddress", address }),
    amount: { value: `${value}`, token_id: "0" },
  });

async function expectPaid(response: { result?: { transaction_log: { id: string } } }): Promise<void> {
  expect(response).toHaveProperty("result.transaction_log.id");
  const params = { transaction_log_id: response.result?.transaction_log.id };
  await expect
    .poll(async () => (await call("get_transaction_log", params)).result.transaction_log.status, {
      timeout: 20_000,
    })
    .toBe("succeeded");
}

beforeAll(async () => {
  network.fund(payee, Array<bigint>(100).fill(1n));
  const dir = join(directory, "service");
  service = await startWalletService({
    folder: dir,
    passphrase: "p",
    network,
    port: 0,
    noApiKey: true,
    scryptCostLog2: 4,
  });
  await signer("create", "--unencrypted", "--output", path("secrets"));
  await signer("get-account", "--account-secrets-file", path("secrets"), "--output", path("account"));
  const { view_private: view_private_key, spend_public: spend_public_key } = load("account");
  const { account } = (await call("import_view_only_account", { view_private_key, spend_public_key })).result;
  accountId = account.id;
  network.fund(service.engine.account(accountId).mainAddress, [4n * MOB, 4n * MOB]);
  await vi.waitFor(async () => expect(await balance()).toMatchObject({ unverified: `${8n * MOB}` }), 20_000);
});

afterAll(async () => {
  await service.close();
  rmSync(directory, { recursive: true });
});

test("the secrets file has the account information that full-service's signer requires", () => {
  expect(load("secrets").account_info).toEqual(load("account"));
});

test("a JSON-RPC response is signed into the request that submits it, before any key image is known", async () => {
  await expectPaid(await post(await runSigner("sign-tx", await build(MOB))));
});

/** Runs `sync-txos` with the named secrets file, and returns its response. */
async function syncWith(secrets: string, request: object, ...flags: readonly string[]) {
  writeFileSync(path("request"), JSON.stringify(request));
  const files = ["--input", path("request"), "--output", path("synced")];
  await signer("-a", path(secrets), "sync-txos", ...files, ...flags);
  return load("synced");
}

test("another account's secrets are rejected for every form of a sync request", async () => {
  const response = await call("create_view_only_account_sync_request", { account_id: accountId });
  const { txo_sync_request } = response.result;
  await signer("create", "--unencrypted", "--output", path("stranger"));
  for (const request of [response, response.result, { txo_sync_request }, txo_sync_request])
    await expect(syncWith("stranger", request)).rejects.toThrow("is not account 0 of");
  expect(existsSync(path("synced"))).toBe(false);
  expect((await syncWith("secrets", txo_sync_request)).txos).toHaveLength(txo_sync_request.txos.length);
});

describe("a view-only Fog account", () => {
  const fog = { reportUrl: "fog://fog.test", reportId: "", authoritySpki: new Uint8Array(32).fill(1) };
  const addressIn = (secrets: string) => {
    const address = AccountKey.fromMnemonic(load(secrets).mnemonic, 0, fog).defaultSubaddress;
    return encodePrintable({ kind: "publicAddress", address });
  };
  let request: { readonly account_id: string };

  beforeAll(async () => {
    for (const name of ["fog", "fog-stranger"])
      await signer("create", "--unencrypted", "--output", path(name));
    const { view_private, spend_public } = load("fog").account_info;
    const imported = await call("import_view_only_account", {
      view_private_key: view_private,
      spend_public_key: spend_public,
      fog_enabled: true,
      default_public_address: addressIn("fog"),
    });
    const params = { account_id: imported.result.account.id };
    request = (await call("create_view_only_account_sync_request", params)).result.txo_sync_request;
  });

  test("needs no flag for the service's request, even without the rest of the result", async () => {
    for (const input of [request, { txo_sync_request: request }]) {
      expect(await syncWith("fog", input)).toMatchObject({ account_id: request.account_id });
      await expect(syncWith("fog-stranger", input)).rejects.toThrow("is not account 0 of");
    }
  });

  test("needs its address if the request has only the id", async () => {
    const bare = { account_id: request.account_id, txos: [] };
    const [own, strange] = [addressIn("fog"), addressIn("fog-stranger")];
    await expect(syncWith("fog", bare)).rejects.toMatchObject({
      advice: expect.stringContaining("--address"),
    });
    expect(await syncWith("fog", bare, "--address", own)).toEqual(bare);
    await expect(syncWith("fog-stranger", bare, "--address", own)).rejects.toThrow("is not account 0 of");
    await expect(syncWith("fog-stranger", bare, "--address", strange)).rejects.toThrow(
      "--address belongs to",
    );
    await expect(syncWith("fog", bare, "--address", "typo")).rejects.toThrow("not a valid address");
  });
});

test("the signer recognizes its account under an id that depends on Fog settings", async () => {
  const { result } = await call("create_view_only_account_sync_request", { account_id: accountId });
  const account_id = "ab".repeat(32);
  const params = await runSigner("sync-txos", { ...result, txo_sync_request: { account_id, txos: [] } });
  expect(params).toEqual({ account_id, synced_txos: [] });
});

test("a sync request yields the request that imports the key images", async () => {
  const request = await call("create_view_only_account_sync_request", { account_id: accountId });
  const params = await runSigner("sync-txos", request.result);
  expect(await runSigner("sync-txos", request)).toMatchObject({ method: "sync_view_only_account", params });
  expect(await call("sync_view_only_account", params)).not.toHaveProperty("error");
  expect(await balance()).toMatchObject({ unverified: "0", spent: `${4n * MOB}` });
});

test("a sync request for another account index is rejected", async () => {
  const request = await call("create_view_only_account_sync_request", { account_id: accountId });
  writeFileSync(path("request"), JSON.stringify(request));
  const files = ["--input", path("request"), "--output", path("wrong")];
  await expect(signer("-a", path("secrets"), "sync-txos", "--account", "1", ...files)).rejects.toThrow(
    "the request is for account 0 of this recovery phrase",
  );
});

describe("a blueprint from full-service", () => {
  /** Returns a payment of the view-only account, in the format of full-service's `build_tx_blueprint`. */
  async function proposalOf(memo: unknown, to: PublicAddress = payee) {
    const { unsigned_tx_proposal: built } = (await build(1n, to)).result;
    const { txPrefix, rings, txOutUnblindingData, blockVersion } = decodeUnsignedTx(
      hexToBytes(built.unsigned_tx_proto_bytes_hex),
    );
    const account = service.engine.account(accountId);
    const changeDestination = reservedSubaddresses({ subaddress: (index) => account.addressAt(index) });
    const allOutputs = txOutUnblindingData.map(
      ({ unmaskedAmount: amount, txPrivateKey }, i): TxBlueprintOutput => {
        const planned = { amount, eFogHint: txPrefix.outputs[i]!.eFogHint, txPrivateKey: txPrivateKey! };
        return amount.value === 1n
          ? { case: "recipient", value: { recipient: to, ...planned } }
          : { case: "change", value: { changeDestination, ...planned } };
      },
    );
    // The service adds a lock output without value, which full-service does not have.
    const outputs = allOutputs.filter(({ value }) => "amount" in value && value.amount.value > 0n);
    const fee = { value: txPrefix.fee, tokenId: txPrefix.feeTokenId };
    const contextOf = ({ tx_out_proto: _, ...context }: Record<string, unknown>) => context;
    return {
      tx_blueprint_proto_bytes_hex: bytesToHex(
        encodeTxBlueprint({ ...txPrefix, rings, outputs, fee, blockVersion }),
      ),
      account_id_hex: accountId,
      memo,
      unsigned_input_txos: built.unsigned_input_txos,
      payload_txo_contexts: built.payload_txos.map(contextOf),
      change_txo_contexts: built.change_txos.map(contextOf),
    };
  }

  function outputOf(txo: { tx_out_proto: string; shared_secret: string }) {
    const txOut = txOutCodec.decode(hexToBytes(txo.tx_out_proto));
    return { txOut, memo: decryptMemo(txOut.eMemo!, hexToBytes(txo.shared_secret)) };
  }

  test.each([
    ["RTH", {}, { kind: "authenticatedSender" }],
    ["RTHWithPaymentRequestId", { payment_request_id: 7 }, { paymentRequestId: 7n }],
    ["RTHWithPaymentIntentId", { payment_intent_id: 8 }, { paymentIntentId: 8n }],
  ])("is signed with authenticated %s memos", async (name, ids, expected) => {
    const sender = service.engine.account(accountId).addressAt(2n);
    const identity = encodePrintable({ kind: "publicAddress", address: sender });
    const plan = { [name]: { subaddress_index: 2, sender_credentials_identify_as: identity, ...ids } };
    const result = { account_id: accountId, tx_blueprint_proposal: await proposalOf(plan) };
    const { method, params } = await runSigner("sign-tx", { result });
    expect([method, params.account_id]).toEqual(["submit_transaction", accountId]);
    const { payload_txos, change_txos, tx_proto } = params.tx_proposal;
    const { txOut, memo } = outputOf(payload_txos[0]);
    expect(txCodec.decode(hexToBytes(tx_proto)).prefix.outputs).toContainEqual(txOut);
    expect(parseMemo(memo)).toMatchObject(expected);
    expect(validateSenderMemo(memo, sender, payeeAccount.subaddressViewPrivateKey(0n), txOut.publicKey)).toBe(
      true,
    );
    expect(parseMemo(outputOf(change_txos[0]).memo)).toMatchObject({ recipientCount: 1 });
  });

  test.each([
    ["Empty", "unused"],
    [{ BurnRedemption: Array(64).fill(9) }, "burnRedemption"],
  ])("is signed with other memos %#", async (plan, kind) => {
    const { payload_txos } = await runSigner("sign-tx", await proposalOf(plan, burnAddress()));
    expect(parseMemo(outputOf(payload_txos[0]).memo)).toMatchObject({ kind });
  });

  test("is signed into a whole request with --as-request", async () => {
    const proposal = await proposalOf("Empty");
    for (const input of [proposal, { account_id: accountId, tx_blueprint_proposal: proposal }]) {
      expect(await runSigner("sign-tx", input, "--as-request")).toMatchObject({
        method: "submit_transaction",
        params: { tx_proposal: { tx_proto: expect.any(String) } },
      });
    }
  });

  test("is rejected if its memo plan or a listed output is invalid", async () => {
    const proposal = await proposalOf("Empty");
    const memo = { RTH: { subaddress_index: 0, sender_credentials_identify_as: "abc" } };
    await expect(runSigner("sign-tx", { ...proposal, memo })).rejects.toThrow(
      "sender_credentials_identify_as",
    );
    const change_txo_contexts = [{ tx_out_public_key: "00".repeat(32) }];
    await expect(runSigner("sign-tx", { ...proposal, change_txo_contexts })).rejects.toThrow(
      "does not have the listed output",
    );
  });
});

test("a result is signed into params, and a bare proposal into a bare proposal", async () => {
  await expectPaid(await call("submit_transaction", await runSigner("sign-tx", (await build(MOB)).result)));
  // This transaction is abandoned, and must not lock its input.
  await build(MOB);
  const { unsigned_tx_proposal: unsigned } = (await build((await balance()).max_spendable)).result;
  const tx_proposal = await runSigner("sign-tx", unsigned);
  expect(tx_proposal.input_txos).toEqual(
    unsigned.unsigned_input_txos.map((txo: object) => ({
      ...txo,
      key_image: expect.stringMatching(/^[0-9a-f]{64}$/),
    })),
  );
  await expectPaid(await call("submit_transaction", { tx_proposal, account_id: accountId }));
});

describe("sign-tx --as-request", () => {
  const amount = { value: `${MOB}`, token_id: "0" };
  const recipient = encodePrintable({ kind: "publicAddress", address: payee });

  beforeEach(async () => {
    const before = BigInt((await balance()).unverified);
    network.fund(service.engine.account(accountId).mainAddress, [4n * MOB]);
    await expect
      .poll(async () => BigInt((await balance()).unverified))
      .toBeGreaterThanOrEqual(before + 4n * MOB);
  });

  // The desktop wallet saves the `result`, and reads these fields from the signed file (mobilecoinofficial/desktop-wallet
  // 1.9.2, SendReceivePage.presenter.tsx and BurnTokens.view.tsx).
  test.each([
    ["build_unsigned_transaction", { recipient_public_address: recipient }],
    ["build_unsigned_burn_transaction", {}],
  ])("signs the result of %s into a request that the desktop wallet can import", async (method, params) => {
    const { result } = await call(method, { account_id: accountId, amount, ...params });
    const request = await runSigner("sign-tx", result, "--as-request");
    expect(request).toMatchObject({ method: "submit_transaction", params: { account_id: accountId } });
    expect(request.params.tx_proposal).toMatchObject({
      fee_amount: { value: "400000000" },
      payload_txos: [{ amount, recipient_public_address_b58: expect.any(String) }],
    });
    await expectPaid(await post(request));
  });

  test("does not change the output for a whole response", async () => {
    const response = await build(MOB);
    const expected = await runSigner("sign-tx", response);
    // Signatures are randomized.
    expected.params.tx_proposal.tx_proto = expect.any(String);
    expect(await runSigner("sign-tx", response, "--as-request")).toEqual(expected);
  });

  test("signs a bare proposal into a request without an account", async () => {
    const { result } = await build(MOB);
    const request = await runSigner("sign-tx", result.unsigned_tx_proposal, "--as-request");
    expect(Object.keys(request.params)).toEqual(["tx_proposal"]);
    expect(await post(request)).toHaveProperty("result.transaction_log", null);
    const { prefix } = txCodec.decode(hexToBytes(request.params.tx_proposal.tx_proto));
    const publicKey = prefix.outputs[0]!.publicKey;
    await expect
      .poll(() => call("get_txo_block_index", { public_key: bytesToHex(publicKey) }))
      .toHaveProperty("result");
  });
});

test("error responses and damaged proposals are rejected with the reason", async () => {
  await expect(runSigner("sign-tx", await build(100n * MOB))).rejects.toThrow("contains an error response");
  await expect(runSigner("sign-tx", { unsigned_tx_proto_bytes_hex: "0a05" })).rejects.toThrow(
    "unsigned_tx_proto_bytes_hex",
  );
});

test("an account that has its spend key in the service builds unsigned transactions too", async () => {
  const account = await service.engine.createAccount();
  accountId = account.id;
  writeFileSync(path("secrets"), JSON.stringify({ mnemonic: account.secrets().mnemonic }));
  network.fund(account.mainAddress, [4n * MOB]);
  await expectPaid(await post(await runSigner("sign-tx", await build(MOB))));
});
