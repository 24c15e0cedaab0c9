import { AccountKey } from "@mobilecoin-ts/account";
import { getOutputsRequestCodec } from "@mobilecoin-ts/fog";
import { MemoryLedgerService } from "@mobilecoin-ts/fog/testing";
import { DEFAULT_ROOT_ELEMENT } from "@mobilecoin-ts/ledger";
import { beforeEach, expect, test, vi } from "vitest";
import type { ConsensusConnection } from "../network/consensus-connection.ts";
import { fetchRings, stateForRings } from "../payments/plan/rings.ts";
import { verifyReserve } from "../swaps/reserve-proof.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import { MOB, QUICKLY } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";

const invoice = { to: AccountKey.random().defaultSubaddress, amount: MOB };

let network: MemoryFogNetwork;
let account: AccountKey;

beforeEach(async () => {
  network = await MemoryFogNetwork.create();
  network.onWait = () => {};
  account = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
  network.fund(account.defaultSubaddress, Array<bigint>(16).fill(5n * MOB));
});

const open = () => openWallet({ account, network: network.fog });

function addBlocks(count: number): void {
  for (let block = 0; block < count; block++) network.fund(invoice.to, [1n]);
}

test.each<[string, () => unknown]>([
  ["the ledger has only its origin block", () => {}],
  ["the newest block has no outputs", () => network.append([])],
  [
    "Fog is ten blocks behind",
    () => {
      addBlocks(2);
      network.isHeldBack = true;
      addBlocks(10);
    },
  ],
  [
    "the tree grows taller after the headers were read",
    () => {
      addBlocks(1);
      const { getOutputs } = network.ledgerService.services;
      vi.spyOn(network.ledgerService.services, "getOutputs").mockImplementation((request) => {
        network.fund(invoice.to, Array<bigint>(30).fill(1n));
        return getOutputs(request);
      });
    },
  ],
  [
    "the headers have placeholder roots",
    async () => {
      addBlocks(2);
      const sizes = await network.readLedgerSizes(0n, 3);
      vi.spyOn(network, "readLedgerSizes").mockResolvedValue(
        sizes.map((size) => ({ ...size, rootElement: DEFAULT_ROOT_ELEMENT })),
      );
    },
  ],
])("a payment succeeds if %s", async (_, arrange) => {
  await arrange();
  network.validates = true;
  await using wallet = await open();
  await wallet.pay(invoice);
  expect(network.proposed).toHaveLength(1);
});

test.each([-10n, 0n, 10n, 11n])(
  "Fog cannot avoid the newest header by shifting its height by %s",
  async (shift) => {
    addBlocks(14);
    const { client } = network.ledgerService;
    const blockCount = 15n + shift;
    const honest = await client.checkKeyImages([]);
    vi.spyOn(client, "checkKeyImages").mockResolvedValue({ ...honest, blockCount });
    const { trustedRoot } = await stateForRings(network.fog, blockCount);
    expect(trustedRoot).toEqual({ ...network.readHeaders(14n, 1)[0]!.rootElement, txOutCount: 29n });
  },
);

test("an altered ledger ends each operation after one request, and makes headers mandatory", async () => {
  await using wallet = await open();
  const { code } = await wallet.gifts.create(MOB, QUICKLY);
  const price = { value: 5000n, tokenId: 1n };
  const { bytes } = await wallet.swaps.offer(MOB, price);
  const inputs = (await wallet.sync()).outputs.filter(({ spentIn }) => spentIn === undefined).slice(0, 1);
  const reserve = await wallet.proveReserve(inputs[0]!.txOut.publicKey);
  const state = await network.networkState();

  const altered = new MemoryLedgerService();
  const targetKey = new Uint8Array(32).fill(255);
  for await (const { outputs } of network.blocks(0n, state.blockCount))
    altered.append(outputs.map((txOut, i) => (i % 2 === 0 ? txOut : { ...txOut, targetKey })));
  const requests = vi
    .spyOn(network.ledgerService.services, "getOutputs")
    .mockImplementation(altered.services.getOutputs);
  for (const operation of [
    () => wallet.pay(invoice),
    () => wallet.gifts.inspect(code),
    () => wallet.swaps.offer(MOB, price),
    () => wallet.swaps.inspect(bytes),
    () => verifyReserve(reserve, network.fog),
    () => fetchRings(network.fog, { account, inputs, state: { ...state, txOutCount: 1n } }),
  ]) {
    requests.mockClear();
    await expect(operation()).rejects.toThrow(
      /contradict the consensus node's block header.*run a recovery scan from block 0/,
    );
    expect(requests).toHaveBeenCalledOnce();
  }

  const node: Pick<ConsensusConnection, "readLedgerSizes"> = network;
  vi.spyOn(node, "readLedgerSizes").mockResolvedValue(undefined);
  await expect(wallet.pay(invoice)).rejects.toThrow("does not match");
});

test("a retry repeats the first request after altered members were replaced, so that it does not single out an altered input", async () => {
  addBlocks(200);
  const { blockCount, txOutCount } = await network.networkState();
  account = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
  // No header covers the newest block, so Fog can alter the input and any mixins there.
  network.fund(account.defaultSubaddress, [5n * MOB, ...Array<bigint>(39).fill(0n)]);
  await using wallet = await open();
  await wallet.sync();

  const altered = new MemoryLedgerService();
  const targetKey = new Uint8Array(32).fill(255);
  for await (const { index, outputs } of network.blocks(0n, blockCount + 1n))
    altered.append(index < blockCount ? outputs : outputs.map((txOut) => ({ ...txOut, targetKey })));
  const requests = vi
    .spyOn(network.ledgerService.services, "getOutputs")
    .mockImplementationOnce(altered.services.getOutputs)
    .mockRejectedValueOnce(new Error("unavailable"));
  await expect(wallet.pay(invoice, { idempotencyKey: "order" })).rejects.toThrow();
  await wallet.pay(invoice, { idempotencyKey: "order" });

  const [first, , retry] = requests.mock.calls.map(
    ([{ plaintext }]) => getOutputsRequestCodec.decode(plaintext).indices,
  );
  expect(first?.some((index) => index >= txOutCount)).toBe(true);
  expect(retry).toEqual(first);
});
