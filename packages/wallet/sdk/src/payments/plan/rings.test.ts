import {
  AccountKey,
  CHANGE_SUBADDRESS,
  DEFAULT_SUBADDRESS,
  GIFT_CODE_SUBADDRESS,
} from "@mobilecoin-ts/account";
import { FogError } from "@mobilecoin-ts/fog";
import type { TxOut } from "@mobilecoin-ts/transaction";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { INTERNALS } from "../../internals-key.ts";
import type { ConsensusConnection } from "../../network/consensus-connection.ts";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import { FEE, MOB, QUICKLY } from "../../testing/people.ts";
import { openWallet } from "../../wallet/open-wallet.ts";
import type { OpenWallet } from "../../wallet/opened-wallet.ts";
import { sampleRings } from "./ring-sampler.ts";
import { fetchRings, stateForRings } from "./rings.ts";

const invoice = { to: AccountKey.random().defaultSubaddress, amount: MOB };
const network = await MemoryFogNetwork.create();
network.fund(invoice.to, Array<bigint>(60).fill(1n));
network.onWait = () => {};
const { client } = network.ledgerService;

let account: AccountKey;
/** The number of outputs in the ledger. The last one belongs to the account. */
let count: bigint;

const createAccount = () => AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
const open = (keys = account) => openWallet({ account: keys, network: network.fog });

beforeEach(async () => {
  account = createAccount();
  network.fate = "forgotten";
  network.fund(account.defaultSubaddress, [5n * MOB]);
  count = (await network.networkState()).txOutCount;
});

afterEach(() => void vi.restoreAllMocks());

/** Returns a function that lists the requests for outputs, except for the ledger check's request for output 0. */
function watchRequests(server: Pick<typeof client, "provenTxOuts"> = client) {
  const { mock } = vi.spyOn(server, "provenTxOuts");
  return () => mock.calls.map(([indices]) => indices).filter((indices) => String(indices) !== "0");
}

function deriveRequest(real = [count - 1n]) {
  const inputs = real.map((globalIndex) => ({ globalIndex, secret: account.viewPrivateKey.toBytes() }));
  return sampleRings(inputs, count)
    .flat()
    .sort((a, b) => Number(a - b));
}

const offer = (wallet: OpenWallet) => wallet.swaps.offer(MOB, { value: 5000n, tokenId: 1n });

test.each<[string, (wallet: OpenWallet) => Promise<unknown>]>([
  ["a payment", (wallet) => wallet.pay(invoice)],
  ["an unsigned payment", (wallet) => wallet.prepareUnsigned(invoice)],
  ["a sweep", (wallet) => wallet.sweep(invoice.to)],
  ["a gift", (wallet) => wallet.gifts.create(MOB, QUICKLY)],
  ["a cancelled key", (wallet) => wallet[INTERNALS].cancelKey("order", QUICKLY)],
  ["an offer", offer],
])(
  "a retry of %s after a restart requests the same ring, which the view key determines",
  async (_, spend) => {
    const listRequests = watchRequests();
    for (let attempt = 0; attempt < 2; attempt++) {
      await using wallet = await open();
      await wallet.sync();
      vi.mocked(client.provenTxOuts).mockRejectedValueOnce(new FogError("BadAnswer", "read failed"));
      await expect(spend(wallet)).rejects.toMatchObject({ code: "FogUnavailable" });
    }
    expect(listRequests()).toEqual([deriveRequest(), deriveRequest()]);
  },
);

test.each<[string, bigint[]]>([
  ["the default subaddress", [DEFAULT_SUBADDRESS]],
  ["the legacy change subaddress", [1n]],
  ["the change subaddress", [CHANGE_SUBADDRESS]],
  ["an assigned subaddress", [2n, 3n, 1000n, 2n ** 32n, 2n ** 63n - 1n]],
  ["a reserved subaddress that is not for gifts", [2n ** 63n, GIFT_CODE_SUBADDRESS - 1n, 2n ** 64n - 1n]],
])("the view key, which the sender does not know, determines the ring on %s", async (_, indices) => {
  const globalIndex = count - 1n;
  const { txOut } = (await network.provenTxOuts([globalIndex]))[0]!;
  const state = await network.networkState();
  const listRequests = watchRequests(network);
  for (const subaddressIndex of indices) {
    await fetchRings(network, { account, state, inputs: [{ globalIndex, subaddressIndex, txOut }] });
  }
  expect(listRequests()).toEqual(indices.map(() => deriveRequest()));
});

test("an input keeps its ring after a discard, a fee change and a cancellation", async () => {
  await using wallet = await open();
  const listRequests = watchRequests();
  await wallet.discard(await wallet.prepare(invoice));
  const payment = await wallet.pay(invoice, { fee: 2n * FEE });
  network.fate = "appended";
  await wallet.cancel(payment, QUICKLY);
  expect(listRequests()).toEqual(Array(3).fill(deriveRequest()));
});

test("a view-only wallet without Fog selects the same rings, in one ascending request", async () => {
  network.fund(account.defaultSubaddress, [5n * MOB]);
  count++;
  await using wallet = await openWallet({
    account: account.viewAccountKey(),
    network,
    spendsUnverified: true,
  });
  await wallet.sync();
  const listRequests = watchRequests(network);
  await wallet.prepareUnsigned({ ...invoice, amount: 7n * MOB });
  expect(listRequests()).toEqual([deriveRequest([count - 2n, count - 1n])]);
});

test("a gift is requested only with its ring, whichever account inspects, claims or cancels it", async () => {
  network.fate = "appended";
  await using giver = await open();
  await using taker = await open(createAccount());
  const { code } = await giver.gifts.create(MOB, QUICKLY);
  const listRequests = watchRequests();
  await taker.gifts.inspect(code);
  network.fate = "forgotten";
  await taker.gifts.claim(code);
  await giver.gifts.cancel(code);
  const [ring, ...later] = listRequests();
  expect(ring).toHaveLength(11);
  expect(later).toEqual(Array(4).fill(ring));
});

function misreport(txOutCount: bigint, extraBlocks = 0n): void {
  const check = client.checkKeyImages.bind(client);
  vi.spyOn(client, "checkKeyImages").mockImplementation(async (keyImages) => {
    const reply = await check(keyImages);
    return { ...reply, txOutCount, blockCount: reply.blockCount + extraBlocks };
  });
}

test.each([
  ["inflates its output count", 2n, 0n],
  ["inflates its output count and its block count", 10_000n, 5000n],
  ["deflates its output count", 0n, 0n],
  ["deflates its output count and inflates its block count", 0n, 5n],
])("no ring is requested if Fog ledger %s", async (_, extraOutputs, extraBlocks) => {
  network.fund(invoice.to, [1n]);
  await using wallet = await open();
  await wallet.sync();
  const listRequests = watchRequests();
  misreport(count + extraOutputs, extraBlocks);
  const error = {
    code: "FogUnavailable",
    retryable: true,
    message: expect.stringContaining("does not match"),
  };
  await expect(wallet.pay(invoice)).rejects.toMatchObject(error);
  await expect(offer(wallet)).rejects.toMatchObject(error);
  expect(listRequests()).toEqual([]);
});

test("an inflated output count is also rejected if the count is requested again", async () => {
  await using wallet = await open();
  const { outputs: inputs } = await wallet.sync();
  const state = { ...(await network.networkState()), txOutCount: 11n };
  misreport(10_000n);
  await expect(fetchRings(network.fog, { account, inputs, state })).rejects.toThrow("does not match");
});

test("a rejected output count is still rejected if the retry reaches a node without headers", async () => {
  await using wallet = await open();
  await wallet.sync();
  const node: Pick<ConsensusConnection, "readLedgerSizes"> = network;
  const listRequests = watchRequests();
  misreport(10_000n);
  await expect(wallet.pay(invoice)).rejects.toThrow("does not match");
  vi.spyOn(node, "readLedgerSizes").mockResolvedValue(undefined);
  await expect(wallet.pay(invoice)).rejects.toThrow("does not match");
  expect(listRequests()).toEqual([]);

  vi.restoreAllMocks();
  await wallet.quote(invoice);
  vi.spyOn(node, "readLedgerSizes").mockResolvedValue(undefined);
  await expect(wallet.quote(invoice), "a passing count must not end the dispute").rejects.toThrow(
    "does not match",
  );
});

test("a dispute also requires headers of a call that is already waiting for Fog ledger", async () => {
  const fresh = await MemoryFogNetwork.create();
  fresh.fund(invoice.to, Array<bigint>(20).fill(1n));
  fresh.onWait = () => {};
  const node: Pick<ConsensusConnection, "readLedgerSizes"> = fresh;
  const honest = await fresh.ledgerService.client.checkKeyImages([]);
  const readState = () => stateForRings(fresh.fog, honest.blockCount);
  const headers = vi.spyOn(node, "readLedgerSizes").mockResolvedValue(undefined);
  await expect(readState(), "headers are optional before a dispute").resolves.toBeDefined();

  const inflated = { ...honest, txOutCount: 10_000n };
  vi.spyOn(fresh.ledgerService.client, "checkKeyImages")
    .mockResolvedValue(inflated)
    .mockResolvedValueOnce({ ...honest, blockCount: 0n, txOutCount: 0n })
    .mockImplementationOnce(async () => {
      headers.mockResolvedValueOnce([honest]);
      await Promise.allSettled([readState()]);
      return inflated;
    });
  await expect(readState()).rejects.toThrow("does not match");
});

test("a node that lacks the input's block neither delays a payment nor changes its ring", async () => {
  const state = await network.networkState();
  const sizes = (await network.readLedgerSizes(0n, 1000)).slice(0, -1);
  vi.spyOn(network, "networkState").mockResolvedValue({ ...state, ...sizes.at(-1) });
  const headers = vi.spyOn(network, "readLedgerSizes").mockResolvedValue(sizes);
  await using wallet = await open();
  const listRequests = watchRequests();
  await wallet.prepareUnsigned(invoice);
  expect(listRequests()).toEqual([deriveRequest()]);
  expect(headers).toHaveBeenCalledOnce();
});

test("outputs that no node confirms do not become mixins", async () => {
  expect(count, "most of the input's group must be missing").toBeLessThan(100n);
  await using wallet = await open();
  const { outputs: inputs } = await wallet.sync();
  misreport(count + 250n, 4n);
  const requests = vi
    .spyOn(client, "provenTxOuts")
    .mockImplementation((indices) => network.provenTxOuts(indices));
  await fetchRings(network.fog, { account, inputs, state: await stateForRings(network.fog, 0n) });
  expect(requests.mock.calls).toEqual([
    [
      deriveRequest(),
      { minTxOutCount: count + 250n, trustedRoot: expect.objectContaining({ txOutCount: count - 1n }) },
    ],
  ]);
});

test("inspecting an offer requires all of the ledger's outputs, not only the offer's", async () => {
  await using wallet = await open();
  const { bytes } = await offer(wallet);
  const requests = vi.spyOn(client, "provenTxOuts");
  await wallet.swaps.inspect(bytes);
  expect(requests.mock.calls.map(([, options]) => options?.minTxOutCount)).toEqual([count]);
});

test("a payment's stored ring is kept after the input's group has grown", async () => {
  await using wallet = await open();
  const listRequests = watchRequests();
  const payment = await wallet.pay(invoice);
  network.fund(invoice.to, Array<bigint>(100).fill(1n));
  network.fate = "appended";
  await wallet.cancel(payment, QUICKLY);
  expect(listRequests()).toEqual([deriveRequest(), deriveRequest()]);
});

const NOT_A_POINT = new Uint8Array(32).fill(255);

test("an input can be spent although the ledger surrounds it with outputs that have invalid keys", async () => {
  const poisoned = await MemoryFogNetwork.create();
  const owner = AccountKey.random(undefined, poisoned.reports.fogAt("insecure-fog://localhost"));
  poisoned.fund(invoice.to, Array<bigint>(11).fill(1n));
  poisoned.fund(owner.defaultSubaddress, [5n * MOB]);
  const others = await network.provenTxOuts(Array.from({ length: 40 }, (_, i) => BigInt(i)));
  poisoned.append(others.map(({ txOut }) => ({ ...txOut, targetKey: NOT_A_POINT })));
  await using wallet = await openWallet({ account: owner, network: poisoned.fog });
  await wallet.pay(invoice);
  expect(poisoned.proposed[0]!.prefix.inputs[0]!.proofs.filter(({ index }) => index > 11n)).toEqual([]);
});

test.each<[string, (own: TxOut, other: TxOut) => readonly [TxOut, TxOut]]>([
  ["another target key", (own, other) => [{ ...own, targetKey: other.targetKey }, other]],
  ["another amount", (own, other) => [{ ...own, maskedAmount: other.maskedAmount }, other]],
  ["an invalid target key", (own, other) => [{ ...own, targetKey: NOT_A_POINT }, other]],
  ["no amount", (own, other) => [{ ...own, maskedAmount: undefined }, other]],
  ["another member's contents", (_, other) => [other, other]],
  ["another member's position", (own, other) => [other, own]],
])("Fog sees the same requests whether it gives the input or a mixin %s", async (_, alter) => {
  const [mixin, other] = deriveRequest() as [bigint, bigint];
  const observations = [];
  for (const altered of [count - 1n, mixin]) {
    await using wallet = await open();
    await wallet.sync();
    const [first, second] = await network.provenTxOuts([altered, other]);
    const replaced = alter(first!.txOut, second!.txOut);
    const outputs = vi.spyOn(client, "provenTxOuts").mockImplementation(async (indices) =>
      (await network.provenTxOuts(indices)).map((member) => ({
        ...member,
        txOut: replaced[[altered, other].indexOf(member.index)] ?? member.txOut,
      })),
    );
    const rejection = { accepted: false, result: "InvalidTxOutMembershipProof", message: "invalid" } as const;
    const spies = [
      vi.spyOn(client, "checkKeyImages"),
      vi.spyOn(network.view, "query"),
      vi.spyOn(network, "propose").mockResolvedValue(rejection),
    ];
    const error = await wallet.pay(invoice).then(() => expect.unreachable(), String);
    observations.push([
      error,
      outputs.mock.calls.map(([indices]) => indices),
      spies.map(({ mock }) => mock.calls.length),
    ]);
    vi.restoreAllMocks();
  }
  expect(observations[0]).toEqual(observations[1]);
});
