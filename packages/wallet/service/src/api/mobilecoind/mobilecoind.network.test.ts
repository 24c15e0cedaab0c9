import { type Client, Code, ConnectError, createClient } from "@connectrpc/connect";
import {
  AccountKey,
  BURN_VIEW_PRIVATE_KEY,
  mnemonicFromEntropy,
  publicAddressToApi,
  shortAddressHash,
} from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { openWallet } from "@mobilecoin-ts/sdk";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import {
  grpcTransport,
  MetricsRegistry,
  type RunningServer,
  silentLogger,
  startServer,
} from "@mobilecoin-ts/service";
import { decryptMemo, parseMemo } from "@mobilecoin-ts/transaction/memos";
import { AdminAPI } from "@mobilecoin-ts/wire/gen/admin_pb";
import { BlockchainAPI } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import type { SignedContingentInput } from "@mobilecoin-ts/wire/gen/external_pb";
import { MobilecoindAPI, type SubmitTxResponse, TxStatus } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import {
  ReportedDirection,
  TransactionService,
  type TransparentTransaction,
} from "@mobilecoin-ts/wire/gen/t3_pb";
import { afterAll, afterEach, beforeAll, expect, test, vi } from "vitest";
import { testEngine } from "../../testing/test-engine.ts";
import { accountKeyToApi } from "../shared/proposals/api-messages.ts";
import type { MobilecoindClient } from "./json/route.ts";
import { Mobilecoind } from "./mobilecoind.ts";
import { startMobilecoind } from "./start-mobilecoind.ts";
import { startT3Reports } from "./t3/t3-reports.ts";

const MOB = 10n ** 12n;
const FEE = 400_000_000n;
const shop = AccountKey.random();
const customer = AccountKey.random();

const closing = new AsyncDisposableStack();
const ledger = new MemoryLedger();
let mobilecoind: Mobilecoind;
let node: RunningServer;
let client: MobilecoindClient;
let admin: Client<typeof AdminAPI>;
let shopId: Uint8Array;
let customerId: Uint8Array;

const addMonitor = async (account: AccountKey, firstSubaddress = 0n, numSubaddresses = 10n) =>
  (await client.addMonitor({ accountKey: accountKeyToApi(account), firstSubaddress, numSubaddresses }))
    .monitorId;

/** Waits until the monitors have scanned the whole ledger. */
const settled = () =>
  vi.waitFor(
    async () => {
      const { blockCount } = await ledger.networkState();
      for (const monitorId of [shopId, customerId]) {
        expect((await client.getMonitorStatus({ monitorId })).status?.nextBlock).toBe(blockCount);
      }
    },
    { timeout: 60_000 },
  );

const balanceOf = async (monitorId: Uint8Array, subaddressIndex = 0n, tokenId = 0n) =>
  (await client.getBalance({ monitorId, subaddressIndex, tokenId })).balance;

const utxosOf = async (monitorId: Uint8Array, subaddressIndex = 0n, tokenId = 0n) =>
  (await client.getUnspentTxOutList({ monitorId, subaddressIndex, tokenId })).outputList;

beforeAll(async () => {
  ledger.fund(AccountKey.random().defaultSubaddress, Array<bigint>(170).fill(1n));
  ledger.fund(shop.defaultSubaddress, [8n * MOB, 5n * MOB]);
  ledger.fund(customer.defaultSubaddress, [20n * MOB]);
  ledger.fund(customer.defaultSubaddress, [20_000_000n], 1n);
  const engine = closing.use(await testEngine({ network: ledger }));
  node = closing.use(
    await startServer({
      listen: { host: "127.0.0.1", port: 0 },
      routes: (router) => router.rpc(BlockchainAPI.method.getLastBlockInfo, () => ({ index: 41n })),
    }),
  );
  // It has not seen any block yet.
  const silent = closing.use(await startServer({ listen: { host: "127.0.0.1", port: 0 }, routes: () => {} }));
  mobilecoind = new Mobilecoind({ engine, chainId: "local", peers: [node.uri, silent.uri] });
  const listen = { host: "127.0.0.1", port: 0, kind: "mobilecoind" } as const;
  const metrics = new MetricsRegistry({ program: "mobilecoind" });
  const server = closing.use(
    await startMobilecoind({ mobilecoind, listen, metrics, logger: silentLogger, noApiKey: true }),
  );
  admin = createClient(AdminAPI, closing.use(grpcTransport(server.uri)));
  client = createClient(MobilecoindAPI, closing.use(grpcTransport(server.uri)));
  shopId = await addMonitor(shop);
  customerId = await addMonitor(customer);
  await settled();
});

afterAll(() => closing.disposeAsync());

afterEach(() => {
  ledger.validates = false;
});

/** Returns the statuses that the sender and the receiver see once a payment is in the ledger. */
async function expectVerified(
  payment: Pick<SubmitTxResponse, "senderTxReceipt" | "receiverTxReceiptList">,
  to: Uint8Array,
) {
  await settled();
  const { senderTxReceipt, receiverTxReceiptList } = payment;
  const request = { senderTxReceipt: senderTxReceipt!, receiverTxReceiptList };
  expect((await client.getTxStatusAsSender(request)).status).toBe(TxStatus.Verified);
  const receipt = receiverTxReceiptList[0]!;
  expect((await client.getTxStatusAsReceiver({ receipt, monitorId: to })).status).toBe(TxStatus.Verified);
}

test("serves the admin API on the same port, and uses the reference's method names", async () => {
  const { name, buildInfoJson } = await admin.getInfo({});
  expect([name, JSON.parse(buildInfoJson).SGX_MODE]).toEqual(["mobilecoind", "SW"]);
  const { metrics } = await admin.getPrometheusMetrics({});
  const method = 'method="admin.AdminAPI.GetInfo"';
  for (const value of [
    `mobilecoind_grpc_num_req{${method}} 1`,
    `mobilecoind_grpc_num_error{${method}} 0`,
    `mobilecoind_grpc_num_status_code{${method},status_code="0-OK"} 1`,
    `mobilecoind_grpc_duration_count{${method}} 1`,
  ])
    expect(metrics).toContain(value);
});

test("reports the network status", async () => {
  const { blockCount, minimumFees } = await ledger.networkState();
  const status = await client.getNetworkStatus({});
  expect(status).toMatchObject({
    chainId: "local",
    networkHighestBlockIndex: blockCount - 1n,
    localBlockIndex: blockCount - 1n,
    isBehind: false,
    peerBlockIndexMap: { [node.uri.responderId]: 41n },
  });
  expect(status.lastBlockInfo?.minimumFees).toEqual(Object.fromEntries(minimumFees));
});

test("a payment arrives, and both sides see its status", async () => {
  const { blockCount } = await ledger.networkState();
  const before = await balanceOf(customerId, 3n);
  const payment = await client.sendPayment({
    senderMonitorId: shopId,
    outlayList: [{ value: 2n * MOB, receiver: publicAddressToApi(customer.subaddress(3n)) }],
  });
  await expectVerified(payment, customerId);
  expect(await balanceOf(customerId, 3n)).toBe(before + 2n * MOB);
  expect(await balanceOf(shopId)).toBe(11n * MOB - FEE);
  const [received] = (await client.getProcessedBlock({ monitorId: customerId, block: blockCount })).txOuts;
  expect(received).toMatchObject({ subaddressIndex: 3n, value: 2n * MOB, direction: 1 });
  const spent = (await client.getProcessedBlock({ monitorId: shopId, block: blockCount })).txOuts;
  expect(spent.map(({ direction }) => direction).sort()).toEqual([1, 2]);
});

test("a transaction is built first, and submitted later by the client", async () => {
  ledger.validates = true;
  const { txProposal } = await client.generateTx({
    senderMonitorId: customerId,
    changeSubaddress: 5n,
    inputList: await utxosOf(customerId),
    outlayList: [{ value: MOB, receiver: publicAddressToApi(shop.subaddress(4n)) }],
    memo: {
      transactionMemo: { case: "rth", value: { paymentId: { case: "paymentRequestId", value: 77n } } },
    },
  });
  const submitted = await client.submitTx({ txProposal: txProposal! });
  await expectVerified(submitted, shopId);
  const [utxo] = await utxosOf(shopId, 4n);
  expect(utxo?.decodedMemo?.decodedMemo).toMatchObject({
    case: "authenticatedSenderMemo",
    value: { paymentRequestId: 77n },
  });
  const sender = publicAddressToApi(customer.defaultSubaddress);
  expect(
    await client.validateAuthenticatedSenderMemo({ monitorId: shopId, utxo: utxo!, sender }),
  ).toMatchObject({ success: true });
  expect(await balanceOf(customerId, 5n)).toBe(19n * MOB - FEE);
});

test("a monitor that starts at a future block does not make transactions wait for that block", async () => {
  const accountKey = accountKeyToApi(AccountKey.random());
  const { monitorId } = await client.addMonitor({ accountKey, numSubaddresses: 1n, firstBlock: 1_000_000n });
  using networkState = vi.spyOn(ledger, "networkState");
  await client.generateTx({
    senderMonitorId: shopId,
    inputList: await utxosOf(shopId),
    outlayList: [{ value: MOB, receiver: publicAddressToApi(customer.defaultSubaddress) }],
  });
  await client.removeMonitor({ monitorId });
  const { blockCount } = await ledger.networkState();
  expect(networkState).toHaveBeenCalledWith(expect.objectContaining({ minBlockCount: blockCount }));
});

test("an outlay with a tx_private_key is paid only once", async () => {
  const txPrivateKey = new Uint8Array(32).fill(5);
  const order = {
    senderMonitorId: customerId,
    senderSubaddress: 5n,
    outlayList: [{ value: MOB, receiver: publicAddressToApi(shop.defaultSubaddress), txPrivateKey }],
  };
  await expectVerified(await client.sendPayment(order), shopId);
  await expect(client.sendPayment(order)).rejects.toThrow("ContainsExistingOutputPublicKey");
});

test("funds are sent with a transfer code, and claimed without a monitor", async () => {
  const result = await client.generateTransferCodeTx({
    senderMonitorId: shopId,
    inputList: await utxosOf(shopId),
    value: MOB,
    memo: "happy birthday",
  });
  await expect(client.parseTransferCode({ b58Code: result.b58Code })).rejects.toMatchObject({
    code: Code.NotFound,
  });
  await client.submitTx({ txProposal: result.txProposal! });
  await settled();
  const { utxo, bip39Entropy, memo } = await client.parseTransferCode({ b58Code: result.b58Code });
  expect([utxo?.value, memo]).toEqual([MOB, "happy birthday"]);
  const mnemonic = mnemonicFromEntropy(bip39Entropy);
  const { accountKey } = await client.getAccountKeyFromMnemonic({ mnemonic });
  const { txProposal } = await client.generateTxFromTxOutList({
    accountKey: accountKey!,
    inputList: [utxo!],
    receiver: publicAddressToApi(customer.subaddress(6n)),
  });
  await expectVerified(await client.submitTx({ txProposal: txProposal! }), customerId);
  expect(await balanceOf(customerId, 6n)).toBe(MOB - FEE);
});

test("a transfer code that is too small to claim is rejected", async () => {
  const order = { senderMonitorId: shopId, inputList: await utxosOf(shopId), value: FEE };
  await expect(client.generateTransferCodeTx(order)).rejects.toThrow("too small to claim");
});

test("tokens are swapped, in full and in part", async () => {
  ledger.fund(shop.defaultSubaddress, Array<bigint>(20).fill(MOB));
  await settled();
  ledger.validates = true;
  const [input] = await utxosOf(customerId, 0n, 1n);
  const order = { senderMonitorId: customerId, input: input!, changeSubaddress: 7n, counterValue: 2n * MOB };
  const take = async (sci: SignedContingentInput, partialFillValue: bigint) => {
    const { txProposal } = await client.generateMixedTx({
      senderMonitorId: shopId,
      changeSubaddress: 8n,
      inputList: (await client.getAllUnspentTxOut({ monitorId: shopId })).outputList,
      scis: [{ sci, partialFillValue }],
    });
    await client.submitTx({ txProposal: txProposal! });
    await settled();
  };
  const partial = await client.generateSwap({ ...order, allowPartialFill: true });
  await take(partial.sci!, 5_000_000n);
  expect(await balanceOf(customerId, 7n)).toBe(MOB / 2n);
  expect(await balanceOf(customerId, 7n, 1n)).toBe(15_000_000n);
  const [rest] = await utxosOf(customerId, 7n, 1n);
  const whole = await client.generateSwap({ ...order, input: rest! });
  await take(whole.sci!, 0n);
  expect(await balanceOf(customerId, 7n)).toBe((5n * MOB) / 2n);
  expect(await balanceOf(shopId, 8n, 1n)).toBe(20_000_000n);
});

test("an account that takes its own offer cannot also select the offered output", async () => {
  ledger.fund(customer.subaddress(3n), [2n * MOB]);
  await settled();
  const [input] = await utxosOf(customerId, 3n);
  const order = { senderMonitorId: customerId, input: input!, counterValue: 5000n, counterTokenId: 1n };
  const { sci } = await client.generateSwap(order);
  ledger.fund(customer.subaddress(4n), [3n * MOB]);
  ledger.fund(customer.subaddress(4n), [5000n], 1n);
  await settled();
  const [[other], [price]] = await Promise.all([utxosOf(customerId, 4n), utxosOf(customerId, 4n, 1n)]);
  const take = (inputList: (typeof order.input)[]) =>
    client.generateMixedTx({
      senderMonitorId: customerId,
      inputList,
      scis: [{ sci: sci! }],
      outlayList: [{ value: 3n * MOB, receiver: publicAddressToApi(shop.defaultSubaddress) }],
    });
  await expect(take([input!, price!])).rejects.toThrow("InsufficientFunds");
  const { txProposal } = await take([input!, other!, price!]);
  expect(txProposal!.inputList.map(({ value }) => value)).toEqual([3n * MOB, 5000n]);
});

test("many small outputs are merged into one", async () => {
  ledger.fund(shop.subaddress(9n), [...Array<bigint>(16).fill(FEE), MOB]);
  await settled();
  const order = { monitorId: shopId, subaddress: 9n };
  const { txProposal } = await client.generateOptimizationTx(order);
  await client.submitTx({ txProposal: txProposal! });
  await settled();
  expect((await utxosOf(shopId, 9n)).map(({ value }) => value).sort()).toEqual([FEE, MOB + 14n * FEE].sort());
  await expect(client.generateOptimizationTx(order)).rejects.toThrow("OptimizationNotBeneficial");
});

test("a burn carries its redemption memo", async () => {
  ledger.validates = true;
  const burn = { senderMonitorId: shopId, inputList: await utxosOf(shopId, 9n), burnAmount: MOB / 2n };
  await expect(
    client.generateBurnRedemptionTx({ ...burn, redemptionMemo: new Uint8Array(63) }),
  ).rejects.toMatchObject({ code: Code.InvalidArgument });
  const redemptionMemo = new Uint8Array(64).fill(3);
  const { txProposal } = await client.generateBurnRedemptionTx({ ...burn, redemptionMemo });
  const { receiverTxReceiptList } = await client.submitTx({ txProposal: txProposal! });
  const publicKey = receiverTxReceiptList[0]!.txPublicKey!.data;
  const { outputs } = txProposal!.tx!.prefix!;
  const txo = outputs.find((output) => equalBytes(output.publicKey!.data, publicKey))!;
  const viewPrivateKey = { data: BURN_VIEW_PRIVATE_KEY.toBytes() };
  const match = await client.txOutViewKeyMatch({ txo, viewPrivateKey });
  expect(match).toMatchObject({ matched: true, value: MOB / 2n });
  expect(parseMemo(decryptMemo(txo.eMemo!.data, match.sharedSecret!.data))).toEqual({
    kind: "burnRedemption",
    data: redemptionMemo,
  });
});

test("each monitor has its own range of subaddresses", async () => {
  const other = await addMonitor(shop, 100n, 5n);
  expect(
    await client.addMonitor({
      accountKey: accountKeyToApi(shop),
      firstSubaddress: 100n,
      numSubaddresses: 5n,
    }),
  ).toMatchObject({ monitorId: other, isNew: false });
  await expect(addMonitor(shop, 104n, 5n)).rejects.toThrow("SubaddressSPKIdExists");
  await expect(addMonitor(shop, 200n, 0n)).rejects.toThrow("InvalidArgument");
  await expect(client.getPublicAddress({ monitorId: other, subaddressIndex: 0n })).rejects.toMatchObject({
    code: Code.InvalidArgument,
  });
  const [foreign] = await utxosOf(customerId, 7n);
  await expect(
    client.generateTx({
      senderMonitorId: other,
      changeSubaddress: 100n,
      inputList: [foreign!],
      outlayList: [],
    }),
  ).rejects.toMatchObject({ code: Code.InvalidArgument });
  await client.removeMonitor({ monitorId: other });
  expect((await client.getMonitorList({})).monitorIdList).toHaveLength(2);
  await expect(client.removeMonitor({ monitorId: other })).rejects.toThrow("MonitorIdNotFound");
});

test("a restored wallet finds the change and the proceeds of a swap at any subaddress", async () => {
  const [maker, taker] = [AccountKey.random(), AccountKey.random()];
  const first = 2n ** 40n;
  ledger.fund(maker.subaddress(first), [1_000_000n], 1n);
  ledger.fund(taker.subaddress(first), Array<bigint>(20).fill(MOB));
  const [makerId, takerId] = [await addMonitor(maker, first, 2n), await addMonitor(taker, first, 2n)];
  await expect
    .poll(async () => [await balanceOf(makerId, first, 1n), await balanceOf(takerId, first)])
    .not.toContain(0n);
  const changeSubaddress = first + 1n;
  const [input] = await utxosOf(makerId, first, 1n);
  const { sci } = await client.generateSwap({
    senderMonitorId: makerId,
    input: input!,
    changeSubaddress,
    counterValue: MOB / 2n,
  });
  const { txProposal } = await client.generateMixedTx({
    senderMonitorId: takerId,
    changeSubaddress,
    inputList: await utxosOf(takerId, first),
    scis: [{ sci: sci! }],
  });
  await client.submitTx({ txProposal: txProposal! });
  const restore = async (account: AccountKey) => {
    await using wallet = await openWallet({ account, network: ledger });
    return (await wallet.sync()).balancesBySubaddress().get(changeSubaddress)?.get(0n)?.total;
  };
  expect([await restore(maker), await restore(taker)]).toEqual([MOB / 2n, MOB / 2n - FEE]);
  for (const monitorId of [makerId, takerId]) await client.removeMonitor({ monitorId });
});

test("reports the sender and recipient of each payment to T3, retrying until it is accepted", async () => {
  const taken: TransparentTransaction[] = [];
  let rejections = 1;
  await using t3 = await startServer({
    listen: { host: "127.0.0.1", port: 0, kind: "t3" },
    routes: (router) =>
      router.service(TransactionService, {
        createTransaction({ transaction }, { requestHeader }) {
          expect(requestHeader.get("authorization")).toBe("ApiKey of the shop");
          if (rejections-- > 0) throw new ConnectError("not now", Code.Unavailable);
          taken.push(transaction!);
          return {};
        },
      }),
  });
  await using _reports = startT3Reports({ mobilecoind, uri: t3.uri, apiKey: "of the shop", intervalMs: 1 });
  const parties = {
    senderAddressHash: shortAddressHash(shop.defaultSubaddress),
    recipientAddressHash: shortAddressHash(customer.subaddress(3n)),
  };
  const received = { ...parties, amount: 2n * MOB, reportedDirection: ReportedDirection.RECEIVE };
  // The change memo identifies the payee.
  const sent = { ...parties, amount: 6n * MOB - FEE, reportedDirection: ReportedDirection.SEND };
  await vi.waitFor(
    () => {
      for (const report of [received, sent]) expect(taken).toContainEqual(expect.objectContaining(report));
    },
    { timeout: 60_000 },
  );
  expect(new Set(taken.map(({ publicKeyHex }) => publicKeyHex)).size).toBe(taken.length);
});
