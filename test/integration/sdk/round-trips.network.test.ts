import { AccountKey } from "@mobilecoin-ts/account";
import { getOutputsRequestCodec } from "@mobilecoin-ts/fog";
import { memoryStore, type OpenWalletOptions, openWallet } from "@mobilecoin-ts/sdk";
import { grpcTransport, startServer } from "@mobilecoin-ts/service";
import { afterAll, expect, test, vi } from "vitest";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { MemoryServer, networkOf } from "../../../packages/wallet/sdk/src/testing/memory-server.ts";
import { RoundTripCounter } from "../fog/round-trip-counter.ts";

const MOB = 10n ** 12n;
const VIEW = "FogViewAPI.Query";
const KEY_IMAGES = "FogKeyImageAPI.CheckKeyImages";
const OUTPUTS = "FogMerkleProofAPI.GetOutputs";
const NODE = "BlockchainAPI.GetLastBlockInfo";
const HEADERS = "BlockchainAPI.GetBlocks";
const REPORTS = "ReportAPI.GetReports";
const SUBMIT = [["AttestedApi.Auth"], ["ConsensusClientAPI.ClientTxPropose"]];

const memory = await MemoryFogNetwork.create();
const getOutputs = vi.spyOn(memory.ledgerService.services, "getOutputs");
const services = await MemoryServer.start(memory);
const listen = { host: "127.0.0.1", port: 0 };
const server = await startServer({
  listen,
  routes: (router) => {
    services.routes(router);
    memory.reports.routes(router);
  },
});
const otherOperator = await startServer({ listen, routes: (router) => memory.reports.routes(router) });
afterAll(() => Promise.all([server.close(), otherOperator.close()]));

const counter = new RoundTripCounter();
const network = networkOf(memory, new Map([[server.port, services]]));
const stranger = AccountKey.random().defaultSubaddress;
memory.fund(stranger, Array<bigint>(12).fill(1n));
// As on public networks, the key expires before the default tombstone block, so no payment can use a cached report.
await memory.publishKey(40n);

function createAccount(outputs: number, { port } = server): AccountKey {
  const account = AccountKey.random(undefined, memory.reports.fogAt(`insecure-fog://127.0.0.1:${port}`));
  if (outputs > 0) memory.fund(account.defaultSubaddress, Array<bigint>(outputs).fill(2n * MOB));
  return account;
}

function openAndSync(account: OpenWalletOptions["account"], store = memoryStore()) {
  return counter.count(async () => {
    const wallet = await openWallet({
      account,
      network,
      store,
      connect: { transport: (uri) => counter.wrap(grpcTransport(uri)) },
    });
    await wallet.sync();
    return wallet;
  });
}

test("a new and a reopened wallet sync in four round trips", async () => {
  const account = createAccount(20);
  const store = memoryStore();
  for (const outputs of [20n, 21n]) {
    const { result, trips } = await openAndSync(account, store);
    await using wallet = result;
    expect(trips).toEqual([
      [NODE, "FogKeyImageAPI.Auth", "FogMerkleProofAPI.Auth", "FogViewAPI.Auth"],
      [OUTPUTS, VIEW],
      [VIEW],
      [KEY_IMAGES],
    ]);
    expect(wallet.snapshot.balance().total).toBe(outputs * 2n * MOB);
    memory.fund(wallet.address, [2n * MOB]);
  }
});

test("a new and a reopened view-only wallet sync in four round trips", async () => {
  const account = createAccount(1).viewAccountKey();
  const store = memoryStore();
  for (const outputs of [1, 2]) {
    const { result, trips } = await openAndSync(account, store);
    await using wallet = result;
    expect(trips).toHaveLength(4);
    expect(wallet.snapshot.unverified).toHaveLength(outputs);
    memory.fund(wallet.address, [MOB]);
  }
});

test.each([
  ["a generated key", {}],
  ["an explicit key", { idempotencyKey: "invoice" }],
])("with %s, prepare takes four round trips and submit takes two", async (_, options) => {
  await using wallet = (await openAndSync(createAccount(0))).result;
  memory.fund(wallet.address, [2n * MOB]);
  const to = createAccount(0).defaultSubaddress;
  const prepared = await counter.count(() => wallet.prepare({ to, amount: MOB }, options));
  expect(prepared.trips).toEqual([[NODE, VIEW], [HEADERS, VIEW, REPORTS], [KEY_IMAGES], [OUTPUTS]]);
  expect((await counter.count(() => wallet.submit(prepared.result))).trips).toEqual(SUBMIT);
});

test("another Fog operator is contacted only once the payment is known to be funded", async () => {
  await using wallet = (await openAndSync(createAccount(0))).result;
  const invoice = { to: createAccount(0, otherOperator).defaultSubaddress, amount: MOB };
  const unfunded = await counter.count(() => wallet.prepare(invoice).catch((error: unknown) => error));
  expect(unfunded.result).toMatchObject({ code: "InsufficientFunds" });
  expect(unfunded.trips.flat()).not.toContain(REPORTS);
  memory.fund(wallet.address, [2n * MOB]);
  const { trips } = await counter.count(() => wallet.prepare(invoice));
  expect(trips).toEqual([[NODE, VIEW], [HEADERS, VIEW], [KEY_IMAGES], [REPORTS, REPORTS], [OUTPUTS]]);
});

test("an offer checks the output count without a further round trip", async () => {
  await using wallet = (await openAndSync(createAccount(1))).result;
  const { trips } = await counter.count(() => wallet.swaps.offer(MOB, { value: 5000n, tokenId: 1n }));
  expect(trips.filter((trip) => trip.includes(HEADERS))).toEqual([[HEADERS, NODE, KEY_IMAGES]]);
});

test("without new blocks, a quote takes two round trips and pay takes four", async () => {
  await using wallet = (await openAndSync(createAccount(1))).result;
  const invoice = { to: stranger, amount: MOB };
  expect((await counter.count(() => wallet.quote(invoice))).trips).toEqual([
    [NODE, VIEW],
    [HEADERS, KEY_IMAGES],
  ]);
  const { trips } = await counter.count(() => wallet.pay(invoice));
  const [attestation = [], proposal] = SUBMIT;
  expect(trips).toEqual([[NODE, VIEW], [HEADERS, KEY_IMAGES, REPORTS], [...attestation, OUTPUTS], proposal]);
  const { indices } = getOutputsRequestCodec.decode(getOutputs.mock.lastCall![0].plaintext);
  expect(indices, "the ring, and the output that checks the header's root").toHaveLength(12);
});
