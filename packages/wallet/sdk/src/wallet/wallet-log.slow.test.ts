import { Code, ConnectError, createRouterTransport } from "@connectrpc/connect";
import { AccountKey } from "@mobilecoin-ts/account";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { connectNetwork } from "../connect/connect-network.ts";
import type { ConnectOptions } from "../connect/connect-options.ts";
import type { Network } from "../network/network.ts";
import { account, fundedLedger, invoice } from "../react-native/testing/funded-ledger.ts";
import { SimulatedPhone } from "../react-native/testing/simulated-phone.ts";
import { memoryStore } from "../store/memory-store.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import { MemoryServer, networkOf } from "../testing/memory-server.ts";
import { MOB, QUICKLY } from "../testing/people.ts";
import { openWallet as openInWorker } from "../worker/open-wallet.ts";
import { serveWallets } from "../worker/serve-wallets.ts";
import type { WalletLogEntry } from "./log-entry.ts";
import { openWallet } from "./open-wallet.ts";

const PASSWORD = "hunter2-password";
const order = { ...QUICKLY, idempotencyKey: "order-for-bob" };

let server: MemoryServer;
let network: Network;
let connect: ConnectOptions;
let entries: WalletLogEntry[];
const log = (entry: WalletLogEntry): void => void entries.push(entry);
const listPayments = () => entries.filter((entry) => entry.type === "payment");
const listRequests = () => entries.filter((entry) => entry.type === "request");

beforeEach(async () => {
  const memory = await MemoryFogNetwork.create();
  const fog = memory.reports.fogAt("insecure-fog://127.0.0.1:4");
  memory.fund(invoice.to, Array<bigint>(26).fill(1n));
  memory.fund(AccountKey.fromRootEntropy(account.rootEntropy, fog).defaultSubaddress, [3n * MOB]);
  server = await MemoryServer.start(memory);
  network = { ...networkOf(memory, new Map([[1, server]])), fog };
  connect = {
    credentials: () => ({ username: "alice", password: PASSWORD }),
    transport: ({ kind }) =>
      kind === "fogReport" ? memory.reports.transport : createRouterTransport(server.routes),
  };
  entries = [];
});

function openWorker(pageLog: typeof log) {
  const { port1, port2 } = new MessageChannel();
  serveWallets({ connect, store: memoryStore() }, port2);
  port2.start();
  onTestFinished(() => port1.close());
  return openInWorker({ account, network, worker: port1, log: pageLog });
}

const KINDS = [
  {
    kind: "direct",
    open: (given: typeof log) => openWallet({ account, network, connect, log: given, store: memoryStore() }),
  },
  { kind: "worker", open: openWorker },
];

test.each(KINDS)(
  "a $kind wallet logs a payment's requests and states, and nothing else",
  async ({ open }) => {
    await using wallet = await open(log);
    server.onCall = () => {
      server.onCall = () => {};
      throw new ConnectError(`https://alice:${PASSWORD}@example.com is down`, Code.Unavailable);
    };
    await (await wallet.pay(invoice, order)).confirmed(QUICKLY);

    const services = new Set(listRequests().map(({ service }) => service));
    expect(services).toEqual(new Set(["consensus", "fogLedger", "fogReport", "fogView"]));
    expect(listRequests().filter(({ result }) => result === "Unavailable")).toHaveLength(1);
    expect(listRequests()).toContainEqual(
      expect.objectContaining({ method: "ClientTxPropose", result: "ok" }),
    );
    expect(
      listPayments()
        .map(({ state }) => state)
        .slice(-2),
    ).toEqual(["underWay", "paid"]);
    expect(new Set(listPayments().map(({ payment }) => payment)).size).toBe(1);

    // Comparing whole entries leaves no room for a secret in any encoding.
    const name = expect.stringMatching(/^[a-z]{2,24}$/i);
    for (const entry of listRequests()) {
      const durationMs = expect.toSatisfy((ms: number) => Number.isInteger(ms) && ms >= 0 && ms < 600_000);
      expect(entry).toStrictEqual({ type: "request", service: name, method: name, durationMs, result: name });
    }
    for (const entry of listPayments()) {
      const payment = expect.stringMatching(/^[0-9a-f]{8}$/);
      expect(entry).toStrictEqual({ type: "payment", payment, purpose: "pay", state: name });
    }
    expect(JSON.stringify(entries)).not.toMatch(/notice|alice|hunter|order|127\.0/);
  },
);

test.each(KINDS)("a $kind wallet pays although its log throws or rejects", async ({ open }) => {
  let calls = 0;
  await using wallet = await open(() => {
    if (calls++ % 2 === 0) throw new Error("the log is full");
    return Promise.reject(new Error("the log is offline"));
  });
  const payment = await wallet.pay(invoice, order);
  await payment.confirmed(QUICKLY);
  expect([payment.outcome, calls > 2]).toEqual(["paid", true]);
});

test("logs every request of an existing connection, until the wallet closes", async () => {
  await using connection = connectNetwork(network, connect);
  const wallet = await openWallet({ account, network: connection, log, store: memoryStore() });
  await wallet.sync();
  await connection.readNodeBlockCount();
  await expect.poll(() => listRequests().length - server.calls.length).toBe(0);
  await wallet.close();
  entries = [];
  await connection.lastBlockInfo();
  expect(entries).toEqual([]);
});

test("balance sends no request while events() runs", async () => {
  await using wallet = await openWallet({ account, network, connect, store: memoryStore() });
  for await (const event of wallet.events({ pollInterval: 3_600_000 })) {
    if (event.type !== "snapshot") continue;
    await wallet.balance();
    const countFogCalls = () => server.calls.filter((name) => name !== "GetLastBlockInfo").length;
    const before = countFogCalls();
    expect((await wallet.balance()).total.value).toBe(3n * MOB);
    expect(countFogCalls()).toBe(before);
    break;
  }
});

test("a React Native wallet keeps a payment's label after a restart, and notes a custom connection", async () => {
  const phone = new SimulatedPhone(fundedLedger());
  await using wallet = await phone.open({ account, log });
  await wallet.prepare(invoice, { idempotencyKey: "first" });
  await wallet.prepare(invoice, { idempotencyKey: "second" });
  await wallet.discard("second");
  phone.view.terminate();
  await (await wallet.submit("first")).confirmed();

  const [first, second] = listPayments();
  expect(entries[0]).toMatchObject({ type: "notice", message: expect.stringContaining("not logged") });
  expect(second?.payment).not.toBe(first?.payment);
  expect(listPayments()).toContainEqual({ ...second, state: "void", reason: "discarded" });
  expect(listPayments().at(-1)).toEqual({ ...first, state: "paid" });
});
