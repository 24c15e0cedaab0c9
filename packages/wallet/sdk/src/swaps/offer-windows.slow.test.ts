/** Fog view's queries must not show whether or when an offer is taken (T1 in `docs/internals/threat-model.md`). */
import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test, vi } from "vitest";
import { memoryStore } from "../store/memory-store.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import { MOB, QUICKLY, walletOf } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";

const bob = AccountKey.random();
const give = { value: 4n * MOB, tokenId: 0n };
const want = { value: 8_000_000n, tokenId: 1n };
/** The encoded size of a search key. */
const KEY_BYTES = 18;
const LIFETIME = 4;

interface Scenario {
  readonly offerCount?: number;
  readonly isPartial?: boolean;
  readonly subaddressCount?: bigint;
}

/**
 * Returns the number of search keys in each query, for each block from the one before the offers to the one after their
 * expiry. `event` fills the second block of their lifetime, and the wallet is reopened before each block.
 */
async function recordQueries(
  event: "idle" | "paid" | "taken",
  { offerCount = 1, isPartial = false, subaddressCount = 1n }: Scenario,
): Promise<number[][]> {
  const network = await MemoryFogNetwork.create();
  const account = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
  // In a small ledger, an offer's ring often starts with the taker's input, and the offer is then rejected.
  if (event === "taken") network.fund(AccountKey.random().defaultSubaddress, Array<bigint>(500).fill(1n));
  network.fund(bob.defaultSubaddress, Array<bigint>(25).fill(want.value), want.tokenId);
  network.fund(account.defaultSubaddress, [5n * MOB, 5n * MOB]);
  const store = memoryStore();
  const subaddresses = [{ from: 0n, to: subaddressCount }];
  const open = () => openWallet({ account, network: network.fog, store, subaddresses });
  const appendIdleBlock = () => network.fund(bob.defaultSubaddress, [1n]);

  const blocks: number[][] = [];
  const record = async (appendBlocks: () => unknown) => {
    await using wallet = await open();
    await wallet.swaps.list();
    await appendBlocks();
    using query = vi.spyOn(network.view, "query");
    await wallet.sync();
    blocks.push(query.mock.calls.map(([{ plaintext }]) => plaintext.length / KEY_BYTES));
    // This removes the closed offers from the store.
    await wallet.swaps.list({ cached: true });
    return wallet.snapshot.balance(want.tokenId).total;
  };

  await record(appendIdleBlock);
  const maker = await open();
  const options = { tombstoneDistance: BigInt(LIFETIME), ...(isPartial && { partial: { minFill: MOB } }) };
  const offers: Uint8Array[] = [];
  for (let i = 0; i < offerCount; i++) offers.push((await maker.swaps.offer(give, want, options)).bytes);
  await maker.close();

  await record(appendIdleBlock);
  const proceeds = await record(async () => {
    await using taker = await walletOf(bob, network);
    for (const offer of offers) {
      if (event === "taken")
        await taker.swaps.accept(offer, { ...QUICKLY, ...(isPartial && { fill: 2n * MOB }) });
      else if (event === "paid") network.fund(account.defaultSubaddress, [MOB]);
      else appendIdleBlock();
    }
  });
  expect(proceeds > 0n).toBe(event === "taken");
  for (let block = 1 + offerCount; block <= LIFETIME; block++) await record(appendIdleBlock);
  return blocks;
}

/** Each sync starts with an empty query, and searches the default and the change subaddress. */
const toQueries = (keysPerPair: readonly number[]) => keysPerPair.map((count) => [0, 2 * count]);

test.each([
  ["an offer", {}, toQueries([2, 3, 3, 3, 3, 2])],
  ["a partial fill with change", { isPartial: true }, toQueries([2, 4, 4, 4, 4, 2])],
  ["two offers at once", { offerCount: 2 }, toQueries([2, 5, 5, 5, 2])],
])("accepting %s causes the queries of an idle block and of a payment", async (_, scenario, expected) => {
  for (const event of ["idle", "paid", "taken"] as const)
    expect(await recordQueries(event, scenario), event).toEqual(expected);
});

test("pairs that do not fit into one query keep their three keys", async () => {
  const blocks = await recordQueries("taken", { subaddressCount: 199n });
  expect(blocks.slice(0, 3)).toEqual([
    [0, 400],
    [0, 498, 102],
    [0, 498, 102],
  ]);
});
