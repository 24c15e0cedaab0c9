import { AccountKey, publicAddressToApi } from "@mobilecoin-ts/account";
import { expect, onTestFinished, test, vi } from "vitest";
import { openGuarded } from "../../operations/startup/open-guarded.ts";
import { FEE, ledgerOfStrangers, MOB, synced, testEngine } from "../../testing/test-engine.ts";
import { accountKeyToApi } from "../shared/proposals/api-messages.ts";
import { guardCalls } from "./guard-calls.ts";
import { Mobilecoind } from "./mobilecoind.ts";

const shop = AccountKey.random();
const monitor = { accountKey: accountKeyToApi(shop), numSubaddresses: 5n };
const outlays = (value: bigint, to = AccountKey.random().defaultSubaddress) => [
  { value, receiver: publicAddressToApi(to) },
];

async function openDaemon() {
  const network = ledgerOfStrangers();
  network.fund(shop.subaddress(2n), [10n * MOB, 10n * MOB]);
  const engine = await testEngine({ network });
  const guarded = await openGuarded({ engine, apiKey: "operator" });
  onTestFinished(async () => {
    await guarded.close();
    await engine.close();
  });
  const { guard } = guarded;
  const daemon = new Mobilecoind({ engine, chainId: "test", interceptors: [guardCalls(guard)] });
  const client = daemon.clientFor("operator");
  const { monitorId } = await client.addMonitor(monitor);
  await synced(engine, network);
  const operator = await guard.identify({ caller: { apiKey: "operator" }, method: "", scope: "manage" });
  const { secret } = await guard.createKey(operator, {
    ...{
      name: "limited",
      scopes: ["read", "build", "submit", "export"],
      dailyLimits: new Map([[0n, MOB + FEE]]),
    },
    ...{ callsPerMinute: undefined, approvalAbove: undefined, allowedAddresses: undefined },
  });
  const sender = { senderMonitorId: monitorId, senderSubaddress: 2n };
  return { network, engine, client, monitorId, sender, limited: daemon.clientFor(secret) };
}

test("a key's limit applies to generated and to sent transactions, which count once", async () => {
  const { limited, monitorId, sender, network } = await openDaemon();
  const { outputList: inputList } = await limited.getUnspentTxOutList({ monitorId, subaddressIndex: 2n });
  const generate = (value: bigint) =>
    limited.generateTx({
      senderMonitorId: monitorId,
      changeSubaddress: 4n,
      inputList,
      outlayList: outlays(value),
    });
  await expect(generate(2n * MOB)).rejects.toThrow("LimitExceeded");
  const { txProposal } = await generate(MOB);
  await limited.submitTx(txProposal === undefined ? {} : { txProposal });
  await expect(limited.sendPayment({ ...sender, outlayList: outlays(1n) })).rejects.toThrow("LimitExceeded");
  await expect(limited.getMonitorStatus({ monitorId })).rejects.toThrow("without payout limits");
  expect(network.proposed).toHaveLength(1);
});

test("a payment from a subaddress to itself is not a deposit, but a sweep to the main address is", async () => {
  const { client, engine, network, sender } = await openDaemon();
  await client.sendPayment({ ...sender, outlayList: outlays(15n * MOB, shop.subaddress(2n)) });
  await client.sendPayment({ ...sender, outlayList: outlays(MOB, shop.defaultSubaddress) });
  await synced(engine, network);
  expect((await engine.reads.deposits()).slice(2)).toMatchObject([
    { subaddressIndex: 0n, amount: { value: MOB } },
  ]);
});

test("an idempotency key in the metadata is rejected, not ignored", async () => {
  const { client, sender } = await openDaemon();
  const payment = client.sendPayment(
    { ...sender, outlayList: outlays(1n) },
    { headers: { "idempotency-key": "1" } },
  );
  await expect(payment).rejects.toThrow("tx_private_key");
});

test("a dry run in the metadata is rejected, not ignored", async () => {
  const { client, sender } = await openDaemon();
  const payment = client.sendPayment(
    { ...sender, outlayList: outlays(1n) },
    { headers: { "x-dry-run": "1" } },
  );
  await expect(payment).rejects.toThrow("x-dry-run is not supported");
});

test("a monitor ends with its account, and can be added again", async () => {
  const { client, engine } = await openDaemon();
  await engine.removeAccount(engine.accounts[0]!.id);
  expect((await client.getMonitorList({})).monitorIdList).toEqual([]);
  expect(await client.addMonitor(monitor)).toMatchObject({ isNew: true });
});

test("payments with tx_private_key use different inputs, and a repeated one is not logged as failed", async () => {
  const { client, engine, sender } = await openDaemon();
  const payments = [1, 2].map((byte) => ({
    ...sender,
    outlayList: outlays(MOB).map((outlay) => ({ ...outlay, txPrivateKey: new Uint8Array(32).fill(byte) })),
  }));
  await Promise.all(payments.map((payment) => client.sendPayment(payment)));
  await expect
    .poll(async () => await Array.fromAsync(engine.reads.transactionLogs({ status: "succeeded" })))
    .toHaveLength(2);
  await expect(client.sendPayment(payments[0]!)).rejects.toThrow("do not pay it again");
  expect(await Array.fromAsync(engine.reads.transactionLogs())).toHaveLength(2);
});

test("funds that cover a payment only in more than 16 outputs are reported as fragmented", async () => {
  const { client, engine, network, sender } = await openDaemon();
  network.fund(shop.subaddress(3n), Array<bigint>(20).fill(MOB));
  await synced(engine, network);
  const payment = client.sendPayment({
    ...sender,
    senderSubaddress: 3n,
    outlayList: outlays(20n * MOB - FEE),
  });
  await expect(payment).rejects.toThrow("Insufficient funds due to UTXO fragmentation");
});

test("a retry with tx_private_key after a rejection is logged and counted once", async () => {
  const { client, engine, network, sender } = await openDaemon();
  const outlayList = outlays(MOB).map((outlay) => ({ ...outlay, txPrivateKey: new Uint8Array(32).fill(1) }));
  network.fates.push("rejected");
  await expect(client.sendPayment({ ...sender, outlayList })).rejects.toThrow("InvalidRangeProof");
  await client.sendPayment({ ...sender, outlayList });
  await vi.waitFor(
    async () =>
      expect(await Array.fromAsync(engine.reads.transactionLogs())).toMatchObject([{ status: "succeeded" }]),
    5_000,
  );
  expect(engine.accounts[0]?.balances().get(0n)?.secreted).toBe(MOB);
});

test.each([0, 32])(
  "a shortfall is not final while the ledger lags (tx_private_key of %i bytes)",
  async (length) => {
    const { client, network, sender } = await openDaemon();
    const txPrivateKey = new Uint8Array(length).fill(1);
    const order = {
      ...sender,
      outlayList: outlays(30n * MOB).map((outlay) => ({ ...outlay, txPrivateKey })),
    };
    await expect(client.sendPayment(order)).rejects.toThrow("InsufficientFunds");
    const state = await network.networkState();
    Object.assign(network, {
      heights: async () => state,
      networkState: async () => ({ ...state, blockCount: state.blockCount + 3n }),
    });
    await expect(client.sendPayment(order)).rejects.toThrow("retry when it has caught up");
  },
);

test("a key's limit applies to a deposit on the monitor's own subaddress, but not to a merge", async () => {
  const { limited, monitorId, sender, network, engine } = await openDaemon();
  network.fund(shop.subaddress(2n), Array<bigint>(16).fill(MOB));
  network.fund(AccountKey.random().defaultSubaddress, Array<bigint>(120).fill(1n));
  await synced(engine, network);
  const { outputList: inputList } = await limited.getUnspentTxOutList({ monitorId, subaddressIndex: 2n });
  const outlayList = outlays(2n * MOB, shop.subaddress(4n));
  const generation = { senderMonitorId: monitorId, changeSubaddress: 4n, inputList, outlayList };
  await expect(limited.generateTx(generation)).rejects.toThrow("LimitExceeded");
  const payment = { ...sender, outlayList, overrideChangeSubaddress: true, changeSubaddress: 4n };
  await expect(limited.sendPayment(payment)).rejects.toThrow("LimitExceeded");
  await expect(limited.generateOptimizationTx({ monitorId, subaddress: 2n })).resolves.toBeDefined();
});
