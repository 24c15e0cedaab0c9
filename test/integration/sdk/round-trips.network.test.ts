import { AccountKey } from "@mobilecoin-ts/account";
import { getOutputsRequestCodec } from "@mobilecoin-ts/fog";
import { memoryStore, type OpenWalletOptions, openWallet } from "@mobilecoin-ts/sdk";
import { grpcTransport, startServer } from "@mobilecoin-ts/service";
import { blockVersion, createTxOut } from "@mobilecoin-ts/transaction";
import { afterAll, expect, test, vi } from "vitest";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { MemoryServer, networkOf } from "../../../packages/wallet/sdk/src/testing/memory-server.ts";
import { replace } from "../../testkit/time/virtual-timers.ts";
import { RoundTripCounter } from "../fog/round-trip-counter.ts";

const MOB = 10n ** 12n;
const VIEW = "FogViewAPI.Query";
const KEY_IMAGES = "FogKeyImageAPI.CheckKeyImages";
const OUTPUTS = "FogMerkleProofAPI.GetOutputs";
const NODE = "BlockchainAPI.GetLastBlockInfo";
const HEADERS = "BlockchainAPI.GetBlocks";
const REPORTS = "ReportAPI.GetReports";
const BLOCKS = "FogBlockAPI.GetBlocks";
const POLL = [NODE, KEY_IMAGES, VIEW];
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

// WebCrypto works on other threads, for which the counter would not wait. The store has a fallback.
afterAll(replace(crypto, "subtle", undefined));
const counter = new RoundTripCounter();
const network = networkOf(memory, new Map([[server.port, services]]));
const stranger = AccountKey.random().defaultSubaddress;
memory.fund(stranger, Array<bigint>(200).fill(1n));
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
  expect(prepared.trips).toEqual([POLL, [HEADERS, VIEW, REPORTS], [KEY_IMAGES], [OUTPUTS]]);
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
  expect(trips).toEqual([POLL, [HEADERS, VIEW], [KEY_IMAGES], [REPORTS, REPORTS], [OUTPUTS]]);
});

test("an offer checks the output count without a further round trip", async () => {
  await using wallet = (await openAndSync(createAccount(1))).result;
  const { trips } = await counter.count(() => wallet.swaps.offer(MOB, { value: 5000n, tokenId: 1n }));
  expect(trips.filter((trip) => trip.includes(HEADERS))).toEqual([[HEADERS, NODE, KEY_IMAGES]]);
});

const listRequestedRings = () =>
  getOutputs.mock.calls.map(([request]) => getOutputsRequestCodec.decode(request.plaintext).indices);

test("without new blocks, a sync takes one round trip, and pay takes four", async () => {
  await using wallet = (await openAndSync(createAccount(1))).result;
  expect((await counter.count(() => wallet.sync())).trips).toEqual([[KEY_IMAGES, VIEW]]);
  const { trips } = await counter.count(() => wallet.pay({ to: stranger, amount: MOB }));
  const [attestation = [], proposal] = SUBMIT;
  expect(trips).toEqual([POLL, [HEADERS, REPORTS], [...attestation, OUTPUTS], proposal]);
  expect(listRequestedRings().at(-1), "the ring, and the output that checks the header's root").toHaveLength(
    12,
  );
});

test.each([
  ["a generated key", {}],
  ["an explicit key", { idempotencyKey: "order" }],
])(
  "with %s, a new wallet's quote, payment and confirmation each take two round trips",
  async (_, options) => {
    await using wallet = (await openAndSync(createAccount(1))).result;
    const invoice = { to: stranger, amount: MOB };
    expect((await counter.count(() => wallet.quote(invoice))).trips).toEqual([POLL, [HEADERS]]);
    const { trips } = await counter.count(async () => (await wallet.pay(invoice, options)).confirmed());
    const [attestation = [], proposal] = SUBMIT;
    expect(trips).toEqual([
      [...attestation, NODE, OUTPUTS, REPORTS],
      proposal,
      [KEY_IMAGES, VIEW],
      [BLOCKS, KEY_IMAGES, VIEW],
    ]);
  },
);

test("a block during the review causes no second request for rings, whether or not it pays the wallet", async () => {
  const confirm = async (isPaid: boolean) => {
    await using wallet = (await openAndSync(createAccount(40))).result;
    const invoice = { to: stranger, amount: MOB };
    await wallet.quote(invoice);
    // Coin selection would consolidate the small output, and the input's group would supply other mixins.
    memory.fund(isPaid ? wallet.address : stranger, [1n]);
    memory.fund(stranger, Array<bigint>(100).fill(1n));
    getOutputs.mockClear();
    const { result, trips } = await counter.count(() => wallet.pay(invoice));
    await result.confirmed();
    expect(listRequestedRings()).toHaveLength(1);
    return trips;
  };
  const trips = await confirm(true);
  expect(trips).toHaveLength(5);
  expect(await confirm(false)).toEqual(trips);
});

test("a payment that fails after requesting its ring keeps that ring, although the input's group has grown", async () => {
  await using wallet = (await openAndSync(createAccount(1))).result;
  const invoice = { to: stranger, amount: MOB };
  await wallet.quote(invoice);
  getOutputs.mockClear();
  await expect(
    wallet.pay(invoice, { authorize: () => Promise.reject(new Error("declined")) }),
  ).rejects.toThrow();

  memory.fund(stranger, Array<bigint>(256).fill(1n));
  await wallet.pay(invoice);
  const [first = [], second = []] = listRequestedRings();
  expect(first.filter((index) => second.includes(index)).length).toBeGreaterThanOrEqual(11);
});

test("a gift is inspected in four round trips, and claimed in six", async () => {
  await using recipient = (await openAndSync(createAccount(0))).result;
  await using giver = (await openAndSync(createAccount(1))).result;
  const { code } = await giver.gifts.create(MOB);
  expect((await counter.count(() => recipient.gifts.inspect(code))).trips).toHaveLength(4);
  expect((await counter.count(() => recipient.gifts.claim(code))).trips).toHaveLength(6);
});

test("an incoming output in a payment's block changes no query, and other subaddresses get no further keys", async () => {
  const confirm = async (isPaid: boolean) => {
    await using wallet = (await openAndSync(createAccount(1))).result;
    wallet.trackSubaddresses({ from: 2n, to: 12n });
    await wallet.sync();
    const append = memory.append.bind(memory);
    const recipient = isPaid ? wallet.address : stranger;
    const amount = { value: MOB, tokenId: 0n };
    const { txOut } = createTxOut({
      blockVersion: blockVersion(4),
      amount,
      recipient,
      eFogHint: memory.hintFor(recipient),
    });
    vi.spyOn(memory, "append").mockImplementationOnce((outputs, ...rest) =>
      append([...outputs, txOut], ...rest),
    );

    memory.view.queries.length = 0;
    await (await wallet.pay({ to: stranger, amount: MOB }, { idempotencyKey: "order" })).confirmed();
    expect(wallet.snapshot.unspent).toHaveLength(isPaid ? 2 : 1);
    return memory.view.queries.filter((size) => size > 0);
  };
  const sizes = await confirm(false);
  expect(sizes).toEqual([2 * 12 + 8]);
  expect(await confirm(true)).toEqual(sizes);
});
