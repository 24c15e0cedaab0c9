import { AccountKey, CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import { KeyImagePoller } from "@mobilecoin-ts/fog/client";
import { blockVersion, createTxOut, type TxOut } from "@mobilecoin-ts/transaction";
import { describe, expect, test, vi } from "vitest";
import { openSource } from "../../sync/open-source.ts";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import { joinPieces } from "./stored-state.ts";

const account = AccountKey.fromRootEntropy(new Uint8Array(32).fill(7));
const UNTRACKED = 5000n;

const memoOf = (type: readonly number[], tag = 0) => Uint8Array.of(...type, ...new Uint8Array(63), tag);
const UNUSED = memoOf([0, 0]);
const LOCK = memoOf([0, 0], 1);
const DESTINATION = memoOf([2, 0]);
const TAGGED_DESTINATION = memoOf([2, 0], 1);
const SENDER = memoOf([1, 0]);

describe.each([
  { name: "a ledger", overFog: false, viewOnly: false },
  { name: "a ledger with view keys", overFog: false, viewOnly: true },
  { name: "Fog", overFog: true, viewOnly: false },
  { name: "Fog with view keys", overFog: true, viewOnly: true },
])("over $name", ({ overFog, viewOnly }) => {
  async function setUp() {
    const network = await MemoryFogNetwork.create();
    const open = (stored?: Uint8Array) =>
      openSource(overFog ? network.fog : network, {
        account: viewOnly ? account.viewAccountKey() : account,
        ...{ subaddresses: [1n, 2n, 3n], gapLimit: undefined, stored },
      });
    /** Appends a block with one output. */
    const pay = (subaddress: bigint, value: bigint, memo: Uint8Array): TxOut => {
      const { txOut } = createTxOut({
        blockVersion: blockVersion(4),
        amount: { value, tokenId: 0n },
        recipient: account.subaddress(subaddress),
        eFogHint: network.hintFor(account.defaultSubaddress),
        memo: () => memo,
      });
      network.append([txOut]);
      return txOut;
    };
    /** Returns a synced source and a copy restored from its stored state. */
    const synced = async () => {
      const source = open();
      await source.sync({});
      return [source, open(joinPieces(source.storedPieces()))];
    };
    return { network, pay, synced };
  }

  test("a lock is not an output, and its block is remembered", async () => {
    const { pay, synced } = await setUp();
    const ordinary = [
      pay(CHANGE_SUBADDRESS, 0n, UNUSED),
      pay(CHANGE_SUBADDRESS, 0n, TAGGED_DESTINATION),
      pay(CHANGE_SUBADDRESS, 1n, LOCK),
      pay(0n, 0n, LOCK),
    ];
    const lock = pay(CHANGE_SUBADDRESS, 0n, LOCK);
    const polls = vi.spyOn(KeyImagePoller.prototype, "query");
    for (const { outputs } of await synced()) {
      const watched: Uint8Array[] = [];
      outputs.watch(({ output }) => watched.push(output.txOut.publicKey));
      expect(watched).toEqual(ordinary.map(({ publicKey }) => publicKey));
      expect(outputs.outputs.length + outputs.unverified.length).toBe(4);
      expect([...ordinary, lock].map(({ publicKey }) => outputs.blockOf(publicKey))).toEqual([
        0n,
        1n,
        2n,
        3n,
        4n,
      ]);
      expect(outputs.blockOf(new Uint8Array(32))).toBeUndefined();
    }
    expect(polls.mock.calls.flatMap(([keyImages]) => keyImages)).toHaveLength(overFog && !viewOnly ? 4 : 0);
  });

  test("an unclaimed output with a value may be spent in any later block", async () => {
    const { pay, synced } = await setUp();
    pay(UNTRACKED, 0n, SENDER);
    pay(CHANGE_SUBADDRESS, 0n, LOCK);
    const { publicKey } = pay(UNTRACKED, 1n, SENDER);
    for (const source of await synced()) {
      const { outputs } = source;
      expect(outputs.blockOf(publicKey)).toBe(2n);
      expect([1n, 2n, 3n].map((block) => outputs.maySpendIn(block))).toEqual([false, false, true]);
      source.lookAt(UNTRACKED);
      await source.sync({});
      expect(outputs.maySpendIn(3n)).toBe(viewOnly);
    }
  });

  if (!viewOnly)
    test("a known output is spent in exactly one block", async () => {
      const { network, pay, synced } = await setUp();
      pay(0n, 1n, SENDER);
      const [first] = await synced();
      network.append([], [first!.outputs.outputs[0]!.keyImage]);
      pay(0n, 1n, SENDER);
      for (const { outputs } of await synced()) {
        expect([0n, 1n, 2n].map((block) => outputs.maySpendIn(block))).toEqual([false, true, false]);
      }
    });

  test("subaddresses with an untagged destination memo or an unused memo may have received change", async () => {
    const { pay, synced } = await setUp();
    pay(CHANGE_SUBADDRESS, 1n, DESTINATION);
    pay(0n, 1n, SENDER);
    pay(1n, 1n, TAGGED_DESTINATION);
    for (const index of [2n, 2n, UNTRACKED]) pay(index, 1n, DESTINATION);
    pay(3n, 1n, UNUSED);
    const keys = [2n, 3n, UNTRACKED].map((index) => account.subaddress(index).spendPublicKey);
    for (const { outputs } of await synced())
      expect(new Set(outputs.changeSpendKeys())).toEqual(new Set(keys));
  });
});
