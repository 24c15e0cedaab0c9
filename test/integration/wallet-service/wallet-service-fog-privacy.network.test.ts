import { AccountKey, publicAddressToApi } from "@mobilecoin-ts/account";
import { PHONE_SDKS, StrictPhone } from "@mobilecoin-ts/fog/testing";
import { openWallet } from "@mobilecoin-ts/sdk";
import { fakeFogHint, RING_SIZE } from "@mobilecoin-ts/transaction";
import { Mobilecoind, type WalletEngine } from "@mobilecoin-ts/wallet-service";
import { assert, expect, test, vi } from "vitest";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { METHODS_V1 } from "../../../packages/wallet/service/src/api/json-rpc/v1/methods-v1.ts";
import { accountKeyToApi } from "../../../packages/wallet/service/src/api/shared/proposals/api-messages.ts";
import { openEngineOn } from "../../../packages/wallet/service/src/engine/open-engine.ts";
import { submitTransaction } from "../../../packages/wallet/service/src/engine/payments/submit-transaction.ts";
import { ApiClient } from "../../../packages/wallet/service/src/testing/api-client.ts";
import { memoryDatabase } from "../../../packages/wallet/service/src/testing/test-database.ts";

const OFTEN = { interval: 10 };
const MOB = 10n ** 12n;
const stranger = AccountKey.random().defaultSubaddress;

async function setUp() {
  const network = await MemoryFogNetwork.create();
  const hintFor = network.hintFor.bind(network);
  network.hintFor = (address) => (address.fogReportUrl === "" ? fakeFogHint() : hintFor(address));
  network.fund(stranger, Array<bigint>(30).fill(1n));
  const accountKey = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
  const open = () =>
    openEngineOn(memoryDatabase(), {
      passphrase: "correct horse",
      scryptCostLog2: 4,
      pollInterval: 10,
      network: network.fog,
    });
  const synced = async (engine: WalletEngine) => {
    const { blockCount } = await network.networkState();
    await expect
      .poll(() => engine.heights.local === blockCount && engine.syncStatus.isSynced, OFTEN)
      .toBe(true);
  };
  const connect = async (engine: WalletEngine) => {
    const { client } = new Mobilecoind({ engine, chainId: "local" });
    const { monitorId } = await client.addMonitor({
      accountKey: accountKeyToApi(accountKey),
      numSubaddresses: 4n,
    });
    await synced(engine);
    const { outputList: inputList } = await client.getUnspentTxOutList({ monitorId });
    const outlayList = [{ value: MOB, receiver: publicAddressToApi(stranger) }];
    return { client, order: { senderMonitorId: monitorId, inputList, outlayList } };
  };
  /** Returns the balances on Android, on iOS and in a restored wallet. Throws if a record would break a phone. */
  const readBalances = async () => {
    const services = { queryView: network.view.query, fogLedger: network.ledgerService.client };
    const phones = await Promise.all(
      PHONE_SDKS.map((sdk) => new StrictPhone(accountKey, sdk).sync(services)),
    );
    await using wallet = await openWallet({ account: accountKey, network: network.fog, subaddresses: [2n] });
    return [...phones.map(({ balance }) => balance), (await wallet.sync()).balance().total];
  };
  return { network, accountKey, open, synced, connect, readBalances };
}

test("mobilecoind requests an input only as a member of its ring", async () => {
  const { network, accountKey, open, connect } = await setUp();
  network.fund(accountKey.defaultSubaddress, [5n * MOB]);
  await using engine = await open();
  const { client, order } = await connect(engine);
  const ledger = network.ledgerService.client;
  const [keys, blocks] = [vi.spyOn(ledger, "findTxOuts"), vi.spyOn(ledger, "blocks")];
  const proofs = vi.spyOn(ledger, "provenTxOuts");
  vi.spyOn(network.fog, "fogResolver").mockRejectedValueOnce(new Error("the report server is down"));
  await expect(client.generateTx(order)).rejects.toThrow();
  expect(proofs).not.toHaveBeenCalled();
  await client.generateTx(order);
  expect({
    lookups: keys.mock.calls.length + blocks.mock.calls.length,
    proofs: proofs.mock.calls.map(([indices]) => indices.length),
  }).toEqual({ lookups: 0, proofs: [RING_SIZE] });
});

test("an input has the same ring in mobilecoind's transactions, in its offers and in a wallet", async () => {
  const { network, accountKey, open, connect } = await setUp();
  network.fund(accountKey.defaultSubaddress, [5n * MOB]);
  await using engine = await open();
  const { client, order } = await connect(engine);
  await using wallet = await openWallet({ account: accountKey, network: network.fog });
  await wallet.sync();
  const proofs = vi.spyOn(network.ledgerService.client, "provenTxOuts");
  await wallet.prepareUnsigned({ to: stranger, amount: MOB });
  await client.generateTx(order);
  const { senderMonitorId, inputList } = order;
  await client.generateSwap({
    senderMonitorId,
    input: inputList[0],
    counterValue: 5000n,
    counterTokenId: 1n,
  });
  const [ring, ...later] = proofs.mock.calls.map(([indices]) => indices);
  expect(later).toEqual([ring, ring]);
});

test("a view-only account checks a failed transaction whether or not it was paid", async () => {
  const { network, accountKey, open, synced } = await setUp();
  network.fund(accountKey.defaultSubaddress, [5n * MOB]);
  await using engine = await open();
  const { id: accountId } = await engine.importAccount({ viewAccountKey: accountKey.viewAccountKey() });
  await using signer = await openWallet({ account: accountKey, network, tombstoneDistance: 1n });
  network.fate = "forgotten";
  await signer.pay({ to: stranger, amount: MOB });
  const log = await submitTransaction(engine, { tx: network.proposed[0]!, payees: [], accountId });
  assert(log !== undefined);
  for (let i = 0; i < 2; i++) network.fund(stranger, [1n]);
  await expect.poll(async () => (await engine.reads.transactionLog(log.id)).status, OFTEN).toBe("failed");
  await synced(engine);
  const lookups = vi.spyOn(network.ledgerService.client, "findTxOuts");
  const counts = [];
  for (const payee of [stranger, accountKey.defaultSubaddress]) {
    lookups.mockClear();
    network.fund(payee, [MOB]);
    await synced(engine);
    counts.push(lookups.mock.calls.length);
  }
  expect(counts).toEqual([1, 1]);
});

test("change from funds that Fog has no record of is never a deposit", async () => {
  const { network, accountKey, open, synced } = await setUp();
  network.fund(accountKey.viewAccountKey().subaddress(0n), [100n * MOB]);
  await using other = await openWallet({ account: accountKey, network });
  await (await other.pay({ to: stranger, amount: MOB }, { from: 0n, changeTo: 0n })).confirmed();
  await using engine = await open();
  const account = await engine.importAccount({ accountKey });
  await synced(engine);
  const readLists = async () => [
    (await engine.reads.deposits(undefined, 10)).map(({ amount }) => amount.value),
    (await engine.reads.uncertainDeposits(undefined, 10)).length,
  ];
  expect(await readLists()).toEqual([[], 1]);
  await account.recover();
  await expect.poll(readLists, OFTEN).toEqual([[100n * MOB], 0]);
});

test.each(["generateTx", "sendPayment"])("%s with change_subaddress does not break phones", async (call) => {
  const { network, accountKey, open, connect, readBalances } = await setUp();
  network.fund(accountKey.defaultSubaddress, [5n * MOB]);
  await using engine = await open();
  const { client, order } = await connect(engine);
  const request = { ...order, fee: MOB, changeSubaddress: 2n };
  if (call === "generateTx")
    await client.submitTx({ txProposal: (await client.generateTx(request)).txProposal });
  else await client.sendPayment({ ...request, overrideChangeSubaddress: true });
  expect(await readBalances()).toEqual([0n, 0n, 3n * MOB]);
});

test("funding and claiming a gift code does not break phones", async () => {
  const { network, accountKey, open, synced, readBalances } = await setUp();
  network.fund(accountKey.defaultSubaddress, [5n * MOB]);
  await using engine = await open();
  const { id: account_id } = await engine.importAccount({ accountKey });
  await synced(engine);
  const api = new ApiClient(engine, METHODS_V1);
  const order = { account_id, value_pmob: `${2n * MOB}`, fee: `${MOB}` };
  const { gift_code_b58, tx_proposal } = await api.call("build_gift_code", order);
  await api.call("submit_gift_code", { from_account_id: account_id, gift_code_b58, tx_proposal });
  await synced(engine);
  await api.call("claim_gift_code", { account_id, gift_code_b58 });
  expect(await readBalances()).toEqual([2n * MOB, 2n * MOB, 4n * MOB - 400_000_000n]);
});
