import { AccountKey, burnAddress, generateMnemonic, shortAddressHash } from "@mobilecoin-ts/account";
import {
  accountInfoFile,
  deviceMemoMac,
  signerAccount,
  signerAccountInfo,
  signTransaction,
  syncTxos,
  txoSyncRequestFile,
  txoSyncResponseFile,
  txSignRequestFile,
  txSignResponseFile,
} from "@mobilecoin-ts/transaction/offline";
import { beforeEach, describe, expect, test, vi } from "vitest";
import { localSigner, type TransactionSigner } from "../signing/transaction-signer.ts";
import { parseViewKeys } from "../signing/view-keys.ts";
import { memoryStore } from "../store/memory-store.ts";
import type { Store } from "../store/store.ts";
import { toMob } from "../testing/history.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { FEE, ledgerOfStrangers, MOB, walletOf } from "../testing/people.ts";
import { type OpenWalletOptions, openWallet } from "../wallet/open-wallet.ts";

const secrets = { mnemonic: generateMnemonic() };
const alice = signerAccount(secrets);
const bob = AccountKey.random();
const viewKeys = parseViewKeys(accountInfoFile.format(signerAccountInfo(secrets)));
const toBob = { to: bob.defaultSubaddress, amount: MOB };

let ledger: MemoryLedger;
let store: Store;

beforeEach(() => {
  ledger = ledgerOfStrangers();
  ledger.fund(alice.defaultSubaddress, [3n * MOB, 3n * MOB]);
  store = memoryStore();
});

const open = (options: Partial<OpenWalletOptions> = {}) =>
  openWallet({ account: viewKeys, network: ledger, store, ...options });

/** An offline signer, which communicates only through files. Like full-service's, it ignores `signer_account_id`. */
const answerKeyImages = (request: string, account = alice) => {
  const { accountId, txos } = txoSyncRequestFile.parse(request);
  return txoSyncResponseFile.format({ accountId, txos: syncTxos(account, { accountId, txos }).txos });
};
const answerSigned = (request: string) =>
  txSignResponseFile.format(signTransaction(alice, txSignRequestFile.parse(request)));

async function bobSees() {
  await using payee = await openWallet({ account: bob, network: ledger });
  await payee.sync();
  const { entries } = await payee.history({ contacts: new Map([["Alice", alice.defaultSubaddress]]) });
  return entries.toReversed().map(({ amount, counterparties }) => [amount.value, counterparties[0]?.contact]);
}

describe("a view-only wallet", () => {
  test("sees incoming payments, reports them as unverified, and rejects operations that need the spend key", async () => {
    await using wallet = await open();
    expect(wallet.address).toEqual(alice.defaultSubaddress);
    const snapshot = await wallet.sync();
    expect(snapshot.balance()).toEqual({ total: 0n, spendable: 0n, unverified: 6n * MOB });
    expect(snapshot.balancesBySubaddress().get(0n)?.get(0n)).toEqual(snapshot.balance());
    expect((await wallet.history()).entries.map(({ kind, amount }) => [kind, amount.value])).toEqual([
      ["received", 3n * MOB],
      ["received", 3n * MOB],
    ]);
    const needed = { code: "SpendKeyNeeded" };
    await expect(wallet.pay(toBob)).rejects.toMatchObject(needed);
    await expect(wallet.prepare(toBob)).rejects.toMatchObject(needed);
    await expect(wallet.prepareUnsigned(toBob)).rejects.toMatchObject(needed);
    await expect(wallet.gifts.create(1n)).rejects.toMatchObject(needed);
    await expect(wallet.swaps.offer({ value: 1n, tokenId: 0n }, { value: 1n, tokenId: 1n })).rejects.toThrow(
      "spend key",
    );
    await expect(wallet.proveReserve(snapshot.unverified[0]!.txOut.publicKey)).rejects.toMatchObject(needed);
  });

  test("verifies receipts and matches payment requests", async () => {
    ledger.fund(bob.defaultSubaddress, [3n * MOB]);
    await using payer = await walletOf(bob, ledger);
    await using shop = await open();
    const request = shop.paymentRequest({ amount: MOB });
    const payment = await payer.pay({ to: request.code });
    const [receipt] = await payment.receipts();
    const blockIndex = await payment.confirmed();
    expect(await shop.verifyReceipt(receipt!.bytes)).toMatchObject({
      state: "received",
      value: MOB,
      blockIndex,
    });
    expect([...shop.snapshot.paidRequests().keys()]).toEqual([request.id]);
  });

  test("cannot be opened over a Fog connection that does not serve blocks", async () => {
    const openAccount = () => expect.unreachable();
    const { networkState, provenTxOuts, propose } = ledger;
    const fog = { openAccount, networkState, provenTxOuts, propose };
    await expect(open({ network: fog })).rejects.toMatchObject({
      code: "SpendKeyNeeded",
      message: expect.stringContaining("Fog"),
    });
  });

  test("can share a store with a wallet that has the full keys", async () => {
    const seen = await open();
    await seen.sync();
    await seen.close();
    const whole = await open({ account: secrets.mnemonic });
    expect(whole.snapshot.balance()).toEqual({ total: 6n * MOB, spendable: 6n * MOB, unverified: 0n });
    await (await whole.pay(toBob)).confirmed();
    await whole.sync();
    await whole.close();
    await using again = await open();
    expect(again.snapshot.balance().total).toBe(5n * MOB - FEE);
  });
});

describe("a connected signer", () => {
  const reachable = (): Required<TransactionSigner> => ({
    ...localSigner(alice, (length) => crypto.getRandomValues(new Uint8Array(length))),
    keyImages: async (txos) =>
      syncTxos(alice, { accountId: new Uint8Array(32), txos }).txos.map(({ keyImage }) => keyImage),
    memoMac: async (memo) => deviceMemoMac(alice, memo),
  });

  test("supplies key images after a rescan, and a pending payment's input stays reserved", async () => {
    ledger.fate = "forgotten";
    const first = await open({ signer: reachable() });
    await first.pay(toBob);
    await first.close();
    await using second = await open({ signer: reachable(), rescan: true });
    expect((await second.sync()).balance()).toEqual({ total: 6n * MOB, spendable: 3n * MOB, unverified: 0n });
  });

  test("supplies key images, signs, and authenticates the sender to recipients", async () => {
    await using wallet = await open({ signer: reachable() });
    expect((await wallet.sync()).balance()).toEqual({ total: 6n * MOB, spendable: 6n * MOB, unverified: 0n });
    await (await wallet.pay(toBob)).confirmed();
    expect((await wallet.sync()).balance().total).toBe(5n * MOB - FEE);
    expect(await bobSees()).toEqual([[MOB, "Alice"]]);
    expect((await wallet.history()).entries[0]).toMatchObject({
      kind: "sent",
      amount: toMob(MOB),
      fee: toMob(FEE),
    });
  });

  test("cannot answer one request with the transaction of another", async () => {
    const signer = reachable();
    const { sign } = signer;
    let first: ReturnType<typeof sign> | undefined;
    signer.sign = (...request) => (first ??= sign(...request));
    await using wallet = await open({ signer });
    await wallet.prepare(toBob);
    await expect(wallet.pay({ ...toBob, amount: 2n * MOB })).rejects.toMatchObject({ code: "ForeignAnswer" });
    expect(ledger.proposed).toEqual([]);
  });

  test("may be unavailable: the wallet still sees incoming payments and explains why it cannot pay", async () => {
    const signer = reachable();
    const { keyImages } = signer;
    signer.keyImages = async () => Promise.reject(new Error("unplugged"));
    await using wallet = await open({ signer });
    await expect(wallet.sync()).rejects.toMatchObject({ code: "SignerUnavailable", retryable: true });
    expect(wallet.snapshot.balance().unverified).toBe(6n * MOB);
    await expect(wallet.pay(toBob)).rejects.toMatchObject({ code: "SignerUnavailable" });
    signer.keyImages = async () => [];
    await expect(wallet.sync()).rejects.toMatchObject({ code: "ForeignAnswer" });
    signer.keyImages = keyImages;
    expect((await wallet.sync()).balance().total).toBe(6n * MOB);
  });
});

describe("an offline signer", () => {
  test("exchanges files with the wallet, even across restarts", async () => {
    const first = await open();
    const request = await first.keyImageRequest();
    const response = answerKeyImages(request!);
    expect((await first.acceptKeyImages(response)).balance().spendable).toBe(6n * MOB);
    expect(await first.keyImageRequest()).toBeUndefined();
    const unsigned = await first.prepareUnsigned(toBob, { idempotencyKey: "rent" });
    expect([unsigned.status.state, unsigned.tombstoneBlock]).toEqual(["unsigned", 10_002n]);
    const file = await unsigned.signingRequest();
    await expect(first.submit(unsigned)).rejects.toMatchObject({ code: "SpendKeyNeeded" });
    await first.close();

    const second = await open();
    expect(second.snapshot.balance()).toEqual({ total: 6n * MOB, spendable: 3n * MOB, unverified: 0n });
    expect(second.openPayments.map(({ id, status }) => [id, status.state])).toEqual([["rent", "unsigned"]]);
    expect(await (await second.prepareUnsigned(toBob, { idempotencyKey: "rent" })).signingRequest()).toBe(
      file,
    );
    const signed = answerSigned(file);
    expect((await second.acceptSigned(signed)).status.state).toBe("prepared");
    await second.close();

    await using third = await open();
    const payment = await third.submit(await third.acceptSigned(signed));
    expect(await payment.confirmed()).toBe(2n);
    expect(await bobSees()).toEqual([[MOB, undefined]]);
    const { total, unverified } = (await third.sync()).balance();
    expect([total, unverified]).toEqual([3n * MOB, 2n * MOB - FEE]);
    expect((await third.history()).entries[0]).toMatchObject({
      kind: "sent",
      amount: toMob(MOB),
      fee: toMob(FEE),
    });
  });

  test("keeps its inputs reserved after a rescan, even if the key images arrive in several files", async () => {
    const first = await open();
    const keyImages = txoSyncResponseFile.parse(answerKeyImages((await first.keyImageRequest())!));
    await first.acceptKeyImages(txoSyncResponseFile.format(keyImages));
    await first.prepareUnsigned({ ...toBob, amount: 4n * MOB });
    await first.close();

    await using second = await open({ rescan: true });
    await second.sync();
    for (const txo of keyImages.txos)
      await second.acceptKeyImages(txoSyncResponseFile.format({ ...keyImages, txos: [txo] }));
    expect(second.snapshot.balance()).toEqual({ total: 6n * MOB, spendable: 0n, unverified: 0n });
  });

  test("of another account rejects the request, and the wallet rejects its response", async () => {
    await using wallet = await open();
    const request = txoSyncRequestFile.parse((await wallet.keyImageRequest())!);
    expect(() => syncTxos(bob, request)).toThrow("but the signer holds");
    const response = txoSyncResponseFile.format(syncTxos(bob, { ...request, signerAccountId: undefined }));
    await expect(wallet.acceptKeyImages(response)).rejects.toThrow("another account's signer");
  });

  test("cannot contradict key images that the wallet has accepted", async () => {
    await using wallet = await open();
    const request = (await wallet.keyImageRequest())!;
    await wallet.acceptKeyImages(answerKeyImages(request, bob));
    await expect(wallet.acceptKeyImages(answerKeyImages(request))).rejects.toThrow("contradicts key images");
  });

  test("shows the redemption memo of a burn", async () => {
    await using wallet = await open();
    await wallet.acceptKeyImages(answerKeyImages((await wallet.keyImageRequest())!));
    const redemption = new Uint8Array(64).fill(7);
    const burn = await wallet.prepareUnsigned({ to: burnAddress(), amount: MOB }, { memos: { redemption } });
    await using signer = await walletOf(alice, ledger);
    expect(signer.readSignerRequest(await burn.signingRequest())).toMatchObject({
      redemptions: [{ amount: { value: MOB, tokenId: 0n }, redemption }],
    });
  });

  test("can replace a pending transaction after a fee increase, and only one of the two can land", async () => {
    await using wallet = await open();
    await wallet.acceptKeyImages(answerKeyImages((await wallet.keyImageRequest())!));
    const prepare = () => wallet.prepareUnsigned(toBob, { idempotencyKey: "rent" });
    const sign = async () => wallet.acceptSigned(answerSigned(await (await prepare()).signingRequest()));
    ledger.fate = "forgotten";
    const propose = vi.spyOn(ledger, "propose");
    await wallet.submit(await sign());
    const [first] = propose.mock.calls[0]!;
    expect((await prepare()).status.state).toBe("underWay");

    ledger.minimumFees = new Map([[0n, 2n * FEE]]);
    ledger.fate = "appended";
    expect((await prepare()).status.state).toBe("unsigned");
    const payment = await wallet.submit(await sign());
    await payment.confirmed();
    expect(payment.fee).toBe(2n * FEE);

    ledger.minimumFees = new Map([[0n, FEE]]);
    expect(await ledger.propose(first)).toMatchObject({ accepted: false });
    expect(await bobSees()).toEqual([[MOB, undefined]]);
  });

  test("can supply the newer signature after a node has rejected the older transaction", async () => {
    await using wallet = await open({ spendsUnverified: true });
    const sign = async (fee: bigint) =>
      answerSigned(
        await (await wallet.prepareUnsigned(toBob, { idempotencyKey: "rent", fee })).signingRequest(),
      );
    const older = await sign(FEE);
    ledger.minimumFees = new Map([[0n, 2n * FEE]]);
    const newer = await sign(2n * FEE);
    await expect(wallet.submit(await wallet.acceptSigned(older))).rejects.toMatchObject({ code: "Rejected" });
    const payment = await wallet.submit(await wallet.acceptSigned(newer));
    await payment.confirmed();
    expect(payment.fee).toBe(2n * FEE);
    expect(await bobSees()).toEqual([[MOB, undefined]]);
  });

  test("lets the wallet scan from the first block in its key file, and resume after an interruption", async () => {
    await using keys = await openWallet({ account: secrets.mnemonic, network: ledger });
    await keys.sync();
    const account = parseViewKeys(keys.viewKeysFile());
    expect(account.firstBlock).toBe(keys.snapshot.outputs[0]!.blockIndex);
    expect(account.firstBlock).toBeGreaterThan(0n);

    for (let i = 0; i < 5; i++) ledger.fund(bob.defaultSubaddress, [MOB]);
    const read: bigint[] = [];
    const stop = new AbortController();
    const onProgress = ({ blocks }: { readonly blocks: bigint }) => {
      read.push(blocks);
      if (read.length === 2) stop.abort();
    };
    const first = await open({ account });
    await expect(first.sync({ signal: stop.signal, onProgress })).rejects.toThrow();
    await first.close();
    await using second = await open({ account });
    const snapshot = await second.sync({ onProgress: ({ blocks }) => read.push(blocks) });
    expect(read).toEqual(Array.from({ length: read.length }, (_, i) => account.firstBlock! + BigInt(i) + 1n));
    expect(read.at(-1)).toBe(snapshot.blockCount);
    expect(snapshot.balance().unverified).toBe(6n * MOB);
  });

  test("can be another wallet of the same account, which shows what it signs and needs no network", async () => {
    await using watching = await open();
    const network = { ...ledger, networkState: () => expect.unreachable() } as unknown as MemoryLedger;
    await using signing = await openWallet({ account: secrets.mnemonic, network });
    expect(parseViewKeys(signing.viewKeysFile())).toEqual(viewKeys);

    const keyImageRequest = await watching.keyImageRequest();
    expect(signing.readSignerRequest(keyImageRequest!)).toEqual({ kind: "keyImages", outputs: 2 });
    await watching.acceptKeyImages(signing.fulfillSignerRequest(keyImageRequest!));

    const payment = await watching.prepareUnsigned(toBob);
    const request = await payment.signingRequest();
    expect(signing.readSignerRequest(request)).toMatchObject({
      kind: "payment",
      report: {
        balances: [
          { entity: { kind: "ourself" }, value: -MOB - FEE },
          { entity: { kind: "address", addressHash: shortAddressHash(bob.defaultSubaddress) }, value: MOB },
        ],
        fee: { value: FEE, tokenId: 0n },
      },
    });
    await watching.submit(await watching.acceptSigned(signing.fulfillSignerRequest(request)));
    await payment.confirmed();
    expect(await bobSees()).toEqual([[MOB, undefined]]);

    await using other = await openWallet({ account: generateMnemonic(), network });
    for (const file of [request, keyImageRequest!, "{}", "no JSON"]) {
      expect(() => other.readSignerRequest(file)).toThrow(
        expect.objectContaining({ code: "ForeignRequest" }),
      );
    }
    expect(() => watching.viewKeysFile()).toThrow(expect.objectContaining({ code: "SpendKeyNeeded" }));
  });

  test("cannot supply a response that belongs to a different request", async () => {
    await using wallet = await open();
    const request = await wallet.keyImageRequest();
    const mismatch = { code: "ForeignAnswer" };
    const other = request!.replace(/(?<="account_id": ")./, (digit) => (digit === "0" ? "1" : "0"));
    for (const file of ["{}", "no JSON", request!, answerKeyImages(other)]) {
      await expect(wallet.acceptKeyImages(file)).rejects.toMatchObject(mismatch);
    }
    // The signer used a different account, which cannot be detected until it signs.
    await wallet.acceptKeyImages(answerKeyImages(request!, signerAccount(secrets, 1)));
    const payment = await wallet.prepareUnsigned(toBob);
    const signed = answerSigned(await payment.signingRequest());
    await expect(wallet.acceptSigned(signed)).rejects.toThrow("empty store");
    await expect((await open({ store: memoryStore() })).acceptSigned(signed)).rejects.toMatchObject(mismatch);
  });

  test("does not have to respond: a discarded or expired payment releases its inputs", async () => {
    await using wallet = await open();
    await wallet.acceptKeyImages(answerKeyImages((await wallet.keyImageRequest())!));
    const all = { ...toBob, amount: 5n * MOB };
    const unsignedPayment = await wallet.prepareUnsigned(all);
    const signed = answerSigned(await unsignedPayment.signingRequest());
    await expect(wallet.prepareUnsigned(toBob)).rejects.toMatchObject({ code: "InsufficientFunds" });
    // The signer's response is a complete transaction, so this payment can still land.
    expect((await wallet.discard(unsignedPayment)).status).toEqual({ state: "abandoned" });
    await expect(wallet.acceptSigned(signed)).rejects.toMatchObject({ code: "ForeignAnswer" });
    const expiring = await wallet.prepareUnsigned(all, { idempotencyKey: "second", tombstoneDistance: 2n });
    for (let block = 0; block < 2; block++) ledger.append([]);
    expect((await wallet.sync()).balance().spendable).toBe(6n * MOB);
    expect((await wallet.payment(expiring.id))!.status).toEqual({ state: "void", reason: "expired" });
    await expect(
      wallet.prepareUnsigned(all, { idempotencyKey: "third", tombstoneDistance: 20_161n }),
    ).rejects.toMatchObject({
      code: "InvalidPayment",
    });
  });
});

test("the account id in a signer request matches that of full-service", async () => {
  // Taken from the `import_view_only_account` example in the full-service documentation.
  const account = parseViewKeys(`{ "params": {
    "view_private_key": "0a2078062debfa72270373d13d52e228b2acc7e3d55790447e7a58905b986fc3780a",
    "spend_public_key": "0a208007986832d9269e62d9c0b2a33478ec761f8b6f6c32316bc8a993ed02964d51" } }`);
  await using wallet = await open({ account });
  ledger.fund(wallet.address, [1n]);
  expect(JSON.parse((await wallet.keyImageRequest())!).account_id).toBe(
    "b504409093f5707d63f24c9ce64ca461101478757d691f2e949fa2d87a35d02c",
  );
});

test("parses view keys from offline signers and full-service, and errors reveal no key", async () => {
  const [viewPrivate, spendPublic] = [viewKeys.viewPrivate, viewKeys.spendPublic].map(
    (key) => `0a20${Buffer.from(key).toString("hex")}`,
  );
  const params = { view_private_key: viewPrivate, spend_public_key: spendPublic, name: "Alice" };
  const request = { method: "import_view_only_account", params };
  const response = {
    method: "create_view_only_account_import_request",
    result: { json_rpc_request: request },
  };
  for (const file of [request, response]) expect(parseViewKeys(JSON.stringify(file))).toEqual(viewKeys);
  const cut = JSON.stringify({ view_private: viewPrivate, spend_public: spendPublic });
  expect(() => parseViewKeys(cut)).toThrow(expect.objectContaining({ code: "Json" }));
  expect(() => parseViewKeys(cut)).not.toThrow(viewPrivate!.slice(4, 12));
  await expect(
    open({ account: { ...viewKeys, spendPublic: new Uint8Array(32).fill(255) } }),
  ).rejects.toMatchObject({
    code: "Key",
  });
  const address = { ...alice.defaultSubaddress, fogReportUrl: "fog://fog.example" };
  await using wallet = await open({ account: { ...viewKeys, address } });
  expect(wallet.address).toEqual(address);
  await expect(open({ account: { ...viewKeys, address: bob.defaultSubaddress } })).rejects.toMatchObject({
    code: "Key",
  });
});
