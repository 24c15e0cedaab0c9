import { AccountKey } from "@mobilecoin-ts/account";
import { KeyImagePoller } from "@mobilecoin-ts/fog/client";
import { describe, expect, test, vi } from "vitest";
import { openSource } from "../../sync/open-source.ts";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import { syntheticHistory } from "../../testing/synthetic-history.ts";
import { takeSnapshot } from "../snapshot.ts";
import { decodeStoredState, joinPieces, StateEncoder } from "../state/stored-state.ts";

const account = AccountKey.fromRootEntropy(new Uint8Array(32).fill(7));
const view = account.viewAccountKey();

describe.each(["a ledger", "Fog"])("spent history over %s", (over) => {
  async function setUp() {
    const network = await MemoryFogNetwork.create();
    const open = (stored?: Uint8Array) =>
      openSource(over === "Fog" ? network.fog : network, {
        account,
        subaddresses: [],
        gapLimit: undefined,
        stored,
      });
    network.fund(account.defaultSubaddress, [5n]);
    network.fund(account.defaultSubaddress, [7n], 1n);
    const source = open();
    await source.sync({});
    network.append([], [source.outputs.outputs[1]!.keyImage]);
    await source.sync({});
    return { network, open, source, state: decodeStoredState(view, joinPieces(source.storedPieces())) };
  }

  test("is found by key and by block, in chunks and among recent entries", async () => {
    const { open, source, state } = await setUp();
    const [unspent] = source.outputs.unspent();
    const { stored: history, spent, locks } = syntheticHistory(unspent!, 1100);
    expect([history.chunks.length, history.spent.length]).toEqual([2, 76]);
    const { outputs } = open(
      joinPieces(new StateEncoder(view).piecesOf({ ...state, history, blockCount: 2_000_000n })),
    );
    for (const i of [0, 511, 512, 1023, 1024, 1099]) {
      const output = spent[i]!;
      expect(outputs.find(output.keyImage)).toEqual(output);
      expect(outputs.findByPublicKey(output.txOut.publicKey)).toEqual(output);
      expect(outputs.blockOf(locks[i]!.publicKey)).toBe(output.blockIndex);
      expect(outputs.maySpendIn(output.spentIn!)).toBe(true);
      // These have the same fingerprints as real entries.
      expect(outputs.find(output.keyImage.with(31, output.keyImage[31]! ^ 1))).toBeUndefined();
      expect(outputs.maySpendIn(output.spentIn! + 2n ** 32n)).toBe(false);
    }
    expect(outputs.outputs.map(({ globalIndex }) => globalIndex)).toEqual(
      [unspent!, ...spent].map(({ globalIndex }) => globalIndex),
    );
  });

  test("is not decoded to open, sync, report balances, look up unknown keys or save", async () => {
    const { network, open, source, state } = await setUp();
    const { chunks } = syntheticHistory(source.outputs.outputs[0]!, 512).stored;
    const history = {
      ...state.history,
      chunks: chunks.map((chunk) => ({ ...chunk, body: Uint8Array.of(0xff) })),
    };
    const reopened = open(joinPieces(new StateEncoder(view).piecesOf({ ...state, history })));
    network.fund(account.defaultSubaddress, [1n]);
    await reopened.sync({});
    const snapshot = takeSnapshot(account, reopened, () => false);
    expect([...snapshot.balances].map(([tokenId, { total }]) => [tokenId, total])).toEqual([
      [0n, 6n],
      [1n, 0n],
    ]);
    expect(reopened.outputs.blockOf(new Uint8Array(32).fill(1))).toBeUndefined();
    expect(reopened.outputs.maySpendIn(3n)).toBe(false);
    expect(joinPieces(reopened.storedPieces()).length).toBeGreaterThan(0);
    expect(() => snapshot.outputs).toThrow(expect.objectContaining({ code: "StoredState" }));
  });

  test("does not change in a snapshot that is read after later blocks", async () => {
    const { network, source } = await setUp();
    const snapshot = takeSnapshot(account, source, () => false);
    network.append([], [source.outputs.unspent()[0]!.keyImage]);
    await source.sync({});
    expect(snapshot.outputs.map(({ spentIn }) => spentIn)).toEqual([undefined, 2n]);
    expect(source.outputs.outputs.map(({ spentIn }) => spentIn)).toEqual([3n, 2n]);
  });

  if (over === "Fog")
    test("leaves the Fog client, and is not added again if its blocks are read again", async () => {
      const { network, open, source, state } = await setUp();
      expect(state.history.spent).toHaveLength(1);
      const reopened = open(joinPieces(source.storedPieces()));
      const polls = vi.spyOn(KeyImagePoller.prototype, "query");
      await reopened.recover?.({});
      await reopened.sync({});
      network.append([], []);
      await reopened.sync({});
      // Only the recovery checks the spent output again.
      expect(polls.mock.calls.map(([keyImages]) => keyImages.length)).toEqual([2, 1]);
      expect(reopened.outputs.outputs).toEqual(source.outputs.outputs);
      const fog = Buffer.from(decodeStoredState(view, joinPieces(reopened.storedPieces())).fog!);
      expect(source.outputs.outputs.map(({ txOut }) => fog.includes(Buffer.from(txOut.publicKey)))).toEqual([
        true,
        false,
      ]);
    });
});
