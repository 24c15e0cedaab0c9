import { AccountKey } from "@mobilecoin-ts/account";
import { MemoryLedgerService } from "@mobilecoin-ts/fog/testing";
import { fetchRings, stateForRings } from "@mobilecoin-ts/sdk/internal";
import { expect, test, vi } from "vitest";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { LedgerLookups } from "../../../packages/wallet/service/src/engine/ledger/ledger-lookups.ts";
import { connectVerified } from "../../testkit/network/verified-blocks.ts";

const account = AccountKey.fromRootEntropy(new Uint8Array(32).fill(1));

/** Returns a verified connection whose Fog has 2 blocks with 13 outputs, and lacks `lag` blocks with one output each. */
async function setUp(lag: number) {
  const network = await MemoryFogNetwork.create();
  network.onWait = () => {};
  network.fund(account.defaultSubaddress, Array<bigint>(12).fill(1n));
  network.fund(account.defaultSubaddress, [1n]);
  network.isHeldBack = true;
  for (let i = 0; i < lag; i++) network.fund(account.defaultSubaddress, [1n]);
  const verified = connectVerified(network, network.fog);
  const { blockCount } = await verified.networkState();
  const fetchRing = async (globalIndex: bigint) => {
    const proven = await network.provenTxOuts([globalIndex]);
    const inputs = proven.map(({ txOut }) => ({ globalIndex, txOut, subaddressIndex: 0n }));
    const state = await stateForRings(verified, blockCount);
    return (await fetchRings(verified, { account, inputs, state })).rings[0];
  };
  return { network, verified, fetchRing };
}

test.for([0, 10])(
  "a Fog that is %i blocks behind supplies rings, and its root and count are checked",
  async (lag) => {
    const { network, verified, fetchRing } = await setUp(lag);
    const { services, client } = network.ledgerService;
    expect(await fetchRing(12n)).toHaveLength(11);

    const altered = new MemoryLedgerService();
    for await (const { outputs } of network.blocks(0n, 2n)) altered.append(outputs.toReversed());
    vi.spyOn(services, "getOutputs").mockImplementation(altered.services.getOutputs);
    await expect(fetchRing(12n)).rejects.toThrow("block header");
    for (const access of [verified, network.fog])
      await expect(new LedgerLookups(access).proofsAt([12n])).rejects.toThrow("block header");

    const honest = await client.checkKeyImages([]);
    for (const txOutCount of [12n, 24n]) {
      vi.spyOn(client, "checkKeyImages").mockResolvedValue({ ...honest, txOutCount });
      await expect(fetchRing(0n)).rejects.toThrow("does not match");
    }
  },
);

test("Fog may lag by at most 10 blocks, and only behind blocks that were synced without it", async () => {
  const { network, fetchRing } = await setUp(11);
  await expect(fetchRing(0n)).rejects.toThrow("it has 2 of 13 blocks");
  await expect(stateForRings(network.fog, 2n)).rejects.toThrow("it has 2 of 13 blocks");
  network.feed("ledger", 1);
  await expect(stateForRings(network.fog, 3n)).resolves.toMatchObject({ txOutCount: 14n });
  await expect(stateForRings(network.fog, 4n)).rejects.toThrow("is behind");
});

test.for([4n, 2n])("a ring waits for its input if the node reports %s of 4 blocks", async (blockCount) => {
  const { network, fetchRing } = await setUp(2);
  const state = await network.networkState();
  vi.spyOn(network, "networkState").mockResolvedValue({ ...state, blockCount });
  const requests = vi.spyOn(network.ledgerService.services, "getOutputs");
  await expect(fetchRing(13n)).rejects.toMatchObject({ code: "FogUnavailable", retryable: true });
  expect(requests).not.toHaveBeenCalled();
  network.onWait = () => network.feed("ledger", 1);
  expect(await fetchRing(13n)).toHaveLength(11);
  expect(await network.fog.networkState()).toMatchObject({ txOutCount: 14n });
});

test("a Fog that has every block is not awaited for an output that does not exist", async () => {
  const { verified } = await setUp(0);
  expect(await verified.networkState({ minTxOutCount: 14n })).toMatchObject({ txOutCount: 13n });
});

test("the reported height is never from a poll that started earlier", async () => {
  const { network, verified } = await setUp(0);
  const old = await network.networkState();
  const slow = Promise.withResolvers<typeof old>();
  const requests = vi.spyOn(network, "networkState").mockReturnValue(slow.promise);
  const first = verified.networkState();
  await expect.poll(() => requests).toHaveBeenCalledTimes(2);
  requests.mockRestore();
  network.fund(account.defaultSubaddress, [1n]);
  const second = verified.networkState();
  slow.resolve(old);
  expect(await Promise.all([first, second])).toMatchObject([{ blockCount: 2n }, { blockCount: 3n }]);
});
