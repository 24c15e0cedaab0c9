import { AccountKey } from "@mobilecoin-ts/account";
import { systemRandom } from "@mobilecoin-ts/curve";
import { MAX_TOMBSTONE_BLOCKS, receiptCodec } from "@mobilecoin-ts/transaction";
import { beforeEach, expect, test, vi } from "vitest";
import { chooseMixins } from "../payments/plan/mixins.ts";
import { verifyReserve } from "../swaps/reserve-proof.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import { MOB, QUICKLY, walletOf } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";

const BEHIND = { code: "FogUnavailable", retryable: true };
const invoice = { to: AccountKey.random().defaultSubaddress, amount: MOB };
const price = { value: 5000n, tokenId: 1n };

let network: MemoryFogNetwork;
let alice: AccountKey;

const fogAccount = () => AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
const open = (account = alice) => openWallet({ account, network: network.fog, verifyBlocks: false });

beforeEach(async () => {
  network = await MemoryFogNetwork.create();
  network.onWait = () => {};
  network.fund(invoice.to, Array<bigint>(40).fill(1n));
  alice = fogAccount();
  network.fund(alice.defaultSubaddress, [5n * MOB]);
});

/** Makes key image responses report an earlier state of the ledger, as a lagging key image store does. */
function regressTo(blockCount: bigint, txOutCount: bigint) {
  const { client } = network.ledgerService;
  const current = client.checkKeyImages.bind(client);
  return vi
    .spyOn(client, "checkKeyImages")
    .mockImplementation(async (keyImages) => ({ ...(await current(keyImages)), blockCount, txOutCount }));
}

function withholdBlocks(count: number): void {
  network.isHeldBack = true;
  for (let block = 0; block < count; block++) network.fund(invoice.to, [1n]);
}

function catchUp(): void {
  network.feed("view");
  network.feed("ledger");
}

test.each([
  [1n, 40n],
  [0n, 0n],
])("builds no ring while Fog ledger has %i blocks and lacks the input", async (blockCount, txOutCount) => {
  await using wallet = await open();
  await wallet.sync();
  const lagging = regressTo(blockCount, txOutCount);
  await expect(wallet.pay(invoice)).rejects.toMatchObject(BEHIND);
  await expect(wallet.gifts.create(MOB)).rejects.toMatchObject(BEHIND);
  await expect(wallet.swaps.offer(MOB, price)).rejects.toMatchObject(BEHIND);
  expect(network.proposed).toEqual([]);
  // The account has one output, so this payment also shows that the output was not left reserved.
  network.onWait = () => lagging.mockRestore();
  await (await wallet.pay(invoice)).confirmed(QUICKLY);
});

test("does not select mixins from a range that excludes the input", () => {
  expect(() => chooseMixins([40n], 40n, systemRandom)).toThrow(expect.objectContaining({ retryable: true }));
});

test("pays without waiting if Fog is two blocks behind", async () => {
  await using wallet = await open();
  withholdBlocks(2);
  network.onWait = vi.fn();
  await wallet.pay(invoice);
  expect(network.proposed).toHaveLength(1);
  expect(network.onWait).not.toHaveBeenCalled();
});

test("does not pay if Fog is far behind, but still reports the network state", async () => {
  await using wallet = await open();
  withholdBlocks(11);
  await expect(wallet.pay(invoice)).rejects.toMatchObject(BEHIND);
  expect(await network.fog.networkState()).toMatchObject({ blockCount: 13n });
});

test("a reserve is neither invalid nor held on the basis of outdated blocks", async () => {
  network.isHeldBack = true;
  const bob = AccountKey.random();
  network.fund(bob.defaultSubaddress, [5n * MOB]);
  await using holder = await walletOf(bob, network);
  const proof = await holder.proveReserve(network.newest.publicKey);
  await expect(verifyReserve(proof, network.fog)).rejects.toMatchObject(BEHIND);
  catchUp();
  expect(await verifyReserve(proof, network.fog)).toMatchObject({ state: "held" });
  await holder.pay(invoice);
  await expect(verifyReserve(proof, network.fog)).rejects.toMatchObject(BEHIND);
  network.onWait = catchUp;
  expect(await verifyReserve(proof, network.fog)).toMatchObject({ state: "spent" });
});

test.each(["its creator", "another account"])("a claimed gift is not claimable to %s", async (who) => {
  await using giver = await open();
  await using other = await open(fogAccount());
  const { gifts } = who === "its creator" ? giver : other;
  const { code } = await giver.gifts.create(MOB, QUICKLY);
  const lagging = regressTo(2n, 41n);
  await expect(gifts.inspect(code)).rejects.toMatchObject(BEHIND);
  lagging.mockRestore();
  network.isHeldBack = true;
  await using taker = await walletOf(AccountKey.random(), network);
  await taker.gifts.claim(code);
  await expect(gifts.inspect(code)).rejects.toMatchObject(BEHIND);
  network.onWait = catchUp;
  expect(await gifts.inspect(code)).toMatchObject({ state: "claimed" });
});

test("an offer is not invalid because Fog ledger lacks its ring members", async () => {
  await using wallet = await open();
  const { bytes } = await wallet.swaps.offer(MOB, price);
  regressTo(1n, 40n);
  await expect(wallet.swaps.inspect(bytes)).rejects.toMatchObject(BEHIND);
});

test("an output is reported as missing only if the search covered the required blocks", async () => {
  withholdBlocks(1);
  const { publicKey } = network.newest;
  expect(await network.fog.txOutIndex(publicKey, 2n)).toBeUndefined();
  await expect(network.fog.txOutIndex(publicKey, 3n)).rejects.toMatchObject(BEHIND);
  await expect(network.fog.txOutIndex(publicKey)).rejects.toMatchObject(BEHIND);
});

test("a receipt with the latest possible tombstone block is pending while Fog is behind", async () => {
  withholdBlocks(2);
  const bob = AccountKey.random();
  network.fund(bob.defaultSubaddress, [5n * MOB]);
  await using payer = await walletOf(bob, network);
  await using wallet = await open();
  const payment = await payer.pay({ to: wallet.address, amount: MOB });
  const [receipt] = await payment.receipts();
  const tombstoneBlock = 5n + MAX_TOMBSTONE_BLOCKS;
  const decoded = receiptCodec.decode(receipt!.bytes, { form: "wire" });
  const bytes = receiptCodec.encode({ ...decoded, tombstoneBlock }, "wire");
  expect(await wallet.verifyReceipt(bytes)).toEqual({ state: "pending" });
});

test("recovery covers the node's blocks", async () => {
  withholdBlocks(1);
  await using wallet = await open();
  await expect(wallet.recover()).rejects.toMatchObject(BEHIND);
  network.onWait = catchUp;
  expect((await wallet.recover()).coverage).toMatchObject({ blockCount: 3n });
});
