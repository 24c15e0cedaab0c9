import { concat } from "@mobilecoin-ts/crypto";
import { MAX_TOMBSTONE_BLOCKS } from "@mobilecoin-ts/transaction";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import type { TxContext, WellFormedBatch, WellFormedOutcome } from "../enclave-api/index.ts";
import { sampleChain, TestStore } from "./testing/test-store.ts";
import { findAllWellFormed, txContext } from "./testing/tx-context.ts";
import { TxManager } from "./tx-manager.ts";

const chain = sampleChain(3);
/** Key images or output public keys that are in no block. */
const NEW_KEYS = [7, 8, 9].map((byte): Uint8Array => new Uint8Array(32).fill(byte));

let ledger: TestStore;
let manager: TxManager;
const txsAreWellFormed = vi.fn<(batch: WellFormedBatch) => Promise<readonly WellFormedOutcome[]>>();

beforeEach(() => {
  ledger = new TestStore(chain.slice(0, 2));
  txsAreWellFormed.mockReset().mockImplementation(findAllWellFormed);
  const txsForPeer = () => Promise.reject(new Error("no peer should request transactions"));
  manager = new TxManager({ txsAreWellFormed, txsForPeer }, ledger.store);
});
afterEach(() => ledger[Symbol.asyncDispose]());

/** Makes the enclave report a transaction with these properties as well-formed. */
async function insert(
  number: number,
  properties: Partial<WellFormedProperties> = {},
  locallyEncryptedTx = txContext(number).locallyEncryptedTx,
): Promise<TxContext> {
  const context = { ...txContext(number), locallyEncryptedTx };
  txsAreWellFormed.mockImplementationOnce(async (batch) => {
    const [outcome] = await findAllWellFormed(batch);
    if (outcome?.kind !== "wellFormed") throw new Error("expected a well-formed transaction");
    return [{ ...outcome, context: { ...outcome.context, ...properties } }];
  });
  await manager.insert(context);
  return context;
}
type WellFormedProperties = Extract<WellFormedOutcome, { kind: "wellFormed" }>["context"];

describe("inserting a transaction", () => {
  test("validates it only once if it arrives repeatedly", async () => {
    await Promise.all([manager.insert(txContext(1)), manager.insert(txContext(1))]);
    await manager.insert(txContext(1));
    expect(txsAreWellFormed.mock.calls.flatMap(([{ txs }]) => txs)).toHaveLength(1);
    expect(manager.has(txContext(1).txHash)).toBe(true);
  });

  test.each([0, 1, 2])("rejects it until the ledger has the output that proof %i refers to", async (i) => {
    const count = ledger.store.txOutCount();
    const early = { ...txContext(1), highestIndices: [0n, 1n, count - 1n].with(i, count) };
    await expect(manager.insert(early)).rejects.toMatchObject({
      code: "TransactionRefused",
      result: "LedgerTxOutIndexOutOfBounds",
    });
    expect(txsAreWellFormed).not.toHaveBeenCalled();
    ledger.store.appendBlock(chain[2]!);
    await manager.insert(early);
    expect(manager.has(early.txHash)).toBe(true);
  });

  test("sends the enclave the ledger's proof for each ring member", async () => {
    const highestIndices = [5n, 3n, 5n, 9n];
    await manager.insert({ ...txContext(1), highestIndices });
    const { blockIndex, txs } = txsAreWellFormed.mock.calls[0]![0];
    expect(blockIndex).toBe(1n);
    expect(txs[0]?.proofs).toEqual(ledger.store.membershipProofs(highestIndices));
  });

  test("rejects it if the ledger's proofs cannot be read", async () => {
    vi.spyOn(ledger.store, "membershipProofs").mockImplementation(() => {
      throw new Error("I/O error");
    });
    await expect(manager.insert(txContext(1))).rejects.toMatchObject({ code: "Ledger", result: "Ledger" });
  });

  test("reports a separate result for each transaction in a batch", async () => {
    const early = { ...txContext(2), highestIndices: [ledger.store.txOutCount()] };
    const contexts = [txContext(0), txContext(1), early, txContext(3)];
    const results = await Promise.allSettled(contexts.map((context) => manager.insert(context)));
    expect(txsAreWellFormed.mock.lastCall?.[0].txs.length).toBeGreaterThan(1);
    expect(results.map(({ status }) => status)).toEqual(["fulfilled", "fulfilled", "rejected", "fulfilled"]);
    expect(contexts.map(({ txHash }) => manager.knownContext(txHash)?.txHash)).toEqual(
      contexts.map((context) => (context === early ? undefined : context.txHash)),
    );
  });

  test("reads no more ledger proofs than a valid transaction needs", async () => {
    await manager.insert({ ...txContext(1), highestIndices: Array<bigint>(1000).fill(0n) });
    expect(txsAreWellFormed.mock.calls[0]?.[0].txs[0]?.proofs).toHaveLength(176);
  });

  test("does not cache it if it has expired, and does not request it again", async () => {
    const { txHash } = await insert(1, { tombstoneBlock: 2n });
    expect([manager.size, manager.listUnknown([txHash])]).toEqual([0, []]);
  });

  test("rejects it with the enclave's result if the enclave rejects it", async () => {
    const rejection = { code: "MalformedTx", message: "too little", result: "TxFeeError" as const };
    txsAreWellFormed.mockResolvedValueOnce([{ kind: "refused", refusal: rejection }]);
    await expect(manager.insert(txContext(1))).rejects.toMatchObject({
      code: "TransactionRefused",
      result: "TxFeeError",
    });
    expect(manager.has(txContext(1).txHash)).toBe(false);
  });
});

test.each<[string, Partial<WellFormedProperties>, string | undefined]>([
  ["the next block is its last chance", { tombstoneBlock: 3n }, undefined],
  ["it has expired", { tombstoneBlock: 2n }, "TombstoneBlockExceeded"],
  ["its tombstone is too far", { tombstoneBlock: 3n + MAX_TOMBSTONE_BLOCKS }, "TombstoneBlockTooFar"],
  ["all of its inputs and outputs are new", { keyImages: NEW_KEYS, outputPublicKeys: NEW_KEYS }, undefined],
])("reports whether a transaction can be appended when %s", async (_, properties, rejection) => {
  const { txHash } = await insert(1, properties);
  expect(manager.refusalOf(txHash)).toBe(rejection);
});

describe.each([0, 1, 2])("with a conflict at position %i of 3", (position) => {
  const { contents } = chain[2]!;
  const conflicts = [
    {
      name: "one input is spent",
      properties: { keyImages: NEW_KEYS.with(position, contents.keyImages.at(-1)!) },
      rejection: "ContainsSpentKeyImage",
    },
    {
      name: "one output is already in the ledger",
      properties: { outputPublicKeys: NEW_KEYS.with(position, contents.outputs.at(-1)!.publicKey) },
      rejection: "ContainsExistingOutputPublicKey",
    },
  ];

  test.each(conflicts)("rejects a transaction, and does not cache it, if $name", async (conflict) => {
    ledger.store.appendBlock(chain[2]!);
    const { txHash } = await insert(1, conflict.properties);
    expect(manager.refusalOf(txHash)).toBe(conflict.rejection);
    expect(manager.has(txHash)).toBe(false);
  });

  test.each(conflicts)("rejects a cached transaction once $name", async (conflict) => {
    const { txHash } = await insert(1, conflict.properties);
    expect(manager.refusalOf(txHash)).toBeUndefined();
    ledger.store.appendBlock(chain[2]!);
    expect(manager.refusalOf(txHash)).toBe(conflict.rejection);
  });

  test.each(conflicts)("stops counting a transaction as pending once $name", async (conflict) => {
    await insert(1, conflict.properties, new Uint8Array(2 ** 29));
    await expect(manager.insert(txContext(2))).rejects.toMatchObject({ code: "OverCapacity" });
    manager.settle(contents);
    await manager.insert(txContext(2));
  });
});

test("reads the ledger once per block for a valid transaction, and rejects it once a block spends its input", async () => {
  const lookUp = vi.spyOn(ledger.store, "keyImageBlockIndex");
  const { txHash } = await insert(1, { keyImages: chain[2]!.contents.keyImages.slice(0, 1) });
  expect([manager.refusalOf(txHash), manager.refusalOf(txHash)]).toEqual([undefined, undefined]);
  expect(lookUp).toHaveBeenCalledOnce();
  ledger.store.appendBlock(chain[2]!);
  const spent = "ContainsSpentKeyImage";
  expect([manager.refusalOf(txHash), manager.refusalOf(txHash)]).toEqual([spent, spent]);
});

test("rejects transactions while the pending ones exceed the size limit, and evicts settled ones to make room", async () => {
  const locallyEncryptedTx = new Uint8Array(2 ** 28);
  const large = (number: number): TxContext => ({ ...txContext(number), locallyEncryptedTx });
  const mentioned = { isMentioned: true };
  for (let number = 0; number < 4; number++) await manager.insert(large(number), mentioned);
  await expect(manager.insert(txContext(4), mentioned)).rejects.toMatchObject({ code: "OverCapacity" });
  manager.settle({ keyImages: txContext(0).keyImages, outputs: [] });
  await manager.insert(txContext(4), mentioned);
  expect(manager.has(txContext(4).txHash)).toBe(true);
  expect(manager.has(txContext(0).txHash)).toBe(false);
});

describe("cache eviction", () => {
  const { keyImages, outputs } = chain[2]!.contents;

  test("removes expired transactions", async () => {
    await insert(1, { tombstoneBlock: 7n });
    await insert(2, { tombstoneBlock: 8n });
    manager.removeExpired(7n);
    expect([1, 2].map((number) => manager.has(txContext(number).txHash))).toEqual([false, true]);
  });

  test("makes room for new transactions after fetched blocks have spent the cached ones", async () => {
    const locallyEncryptedTx = new Uint8Array(2 ** 28);
    for (const number of [1, 2]) await manager.insert({ ...txContext(number), locallyEncryptedTx });
    await expect(manager.insert(txContext(3))).rejects.toMatchObject({ code: "OverCapacity" });
    ledger.store.appendBlock(chain[2]!);
    vi.spyOn(ledger.store, "keyImageBlockIndex").mockReturnValue(1n);
    manager.settleByLedger();
    await manager.insert(txContext(3));
  });

  test("drops the bytes of settled transactions once newer blocks have settled enough others", async () => {
    const large = (number: number): TxContext => ({
      ...txContext(number),
      locallyEncryptedTx: concat(txContext(number).locallyEncryptedTx, new Uint8Array(5 * 2 ** 20)),
    });
    const held = (): boolean[] => [0, 1, 2, 3].map((number) => manager.has(large(number).txHash));
    for (let number = 0; number < 4; number++) await manager.insert(large(number));
    for (let number = 0; number < 2; number++) manager.settle({ ...txContext(number), outputs: [] });
    // A peer that is one block behind still needs them.
    expect(held()).toEqual([true, true, true, true]);
    manager.settle({ ...txContext(2), outputs: [] });
    expect(held()).toEqual([false, true, true, true]);
  });

  test("remembers an evicted transaction and rejects it without validating it again", async () => {
    await insert(1, { keyImages });
    await insert(2, { outputPublicKeys: [outputs[5]!.publicKey] });
    ledger.store.appendBlock(chain[2]!);
    const late = await insert(3, { keyImages });
    for (let i = 0; i < 3; i++) manager.settle(chain[2]!.contents);
    txsAreWellFormed.mockClear();
    await manager.insert(late);
    expect(txsAreWellFormed).not.toHaveBeenCalled();
    expect(manager.has(late.txHash)).toBe(false);
    expect([1, 2, 3].map((number) => manager.refusalOf(txContext(number).txHash))).toEqual([
      "ContainsSpentKeyImage",
      "ContainsExistingOutputPublicKey",
      "ContainsSpentKeyImage",
    ]);
  });
});
