import { systemRandom } from "@mobilecoin-ts/curve";
import {
  NO_EVENTS,
  SEARCH_CODES,
  type ViewAnswer,
  viewAnswerCodec,
  viewQueryAadCodec,
  viewQueryCodec,
} from "@mobilecoin-ts/fog";
import { expect, test } from "vitest";
import type { StoreState } from "../enclave-api/index.ts";
import { answerNow } from "../testing/answer-now.ts";
import { packRecords } from "./packed-records.ts";
import { ViewService } from "./view-service.ts";

const ALL = { startBlock: 0n, endBlock: 2n ** 64n - 1n };
const record = (length = 237) => ({ searchKey: systemRandom(16), payload: systemRandom(length) });
const state: StoreState = {
  blockCount: 5n,
  blockTimestamp: 50n,
  knownBlockCount: 6n,
  knownTxOutCount: 60n,
  events: [
    { id: 2n, event: { case: "missedBlocks", value: { startBlock: 3n, endBlock: 4n } } },
    { id: 7n, event: { case: "endedInvocation", value: { invocationId: 1n, lastBlock: 2n } } },
  ],
};

/** Creates a store with the given records. */
function storeOf(...records: ReturnType<typeof record>[]): ViewService {
  const service = new ViewService();
  service.makeRoom(64);
  service.addPacked(packRecords(records));
  service.publish(state);
  return service;
}

/** Returns the encoded client response for a set of stores. */
function ask(
  stores: readonly ViewService[],
  searchKeys: readonly Uint8Array[],
  lastEventId = 0n,
): Uint8Array {
  const [router] = stores;
  if (router === undefined) throw new Error("no stores");
  const aad = viewQueryAadCodec.encode({ lastEventId, startBlock: 0n }, "wire");
  const query = router.readQuery(aad, viewQueryCodec.encode({ searchKeys }, "wire"));
  const parts = stores.map((store) => ({
    blocks: ALL,
    part: store.part.decode(store.part.encode(answerNow(store, query))),
  }));
  return router.collate(query, parts);
}

const read = (answer: Uint8Array): ViewAnswer => viewAnswerCodec.decode(answer, { form: "wire" });

test("finds a record by its search key, in both result formats", () => {
  const [known, older] = [record(), record(161)];
  const searchKeys = [
    systemRandom(16),
    known.searchKey,
    new Uint8Array(16),
    new Uint8Array(3),
    older.searchKey,
  ];
  const { results, formerResults } = read(ask([storeOf(older, known)], searchKeys));
  const { found, notFound, badSearchKey } = SEARCH_CODES;
  const codes = [notFound, found, badSearchKey, badSearchKey, found];
  expect(results.map(({ code }) => code)).toEqual(codes);
  expect(formerResults.map(({ code }) => code)).toEqual(codes);
  expect(results.map(({ searchKey }) => searchKey)).toEqual(searchKeys);
  for (const [i, { payload }] of [[1, known] as const, [4, older] as const]) {
    const { ciphertext = new Uint8Array(0), payloadLength } = results[i] ?? {};
    expect(ciphertext.subarray(0, payloadLength)).toEqual(payload);
    expect(formerResults[i]?.ciphertext).toEqual(payload);
  }
});

test("the response length does not depend on what is found", () => {
  const records = Array.from({ length: 6 }, () => record());
  const [store, other] = [storeOf(...records.slice(0, 4)), storeOf(...records.slice(4))];
  const lengths = [0, 1, 3, 6].map((hits) => {
    const strangers = Array.from({ length: 6 - hits }, () => systemRandom(16));
    const known = records.slice(0, hits).map(({ searchKey }) => searchKey);
    return ask([store, other], [...known, ...strangers]).length;
  });
  expect(new Set(lengths).size).toBe(1);
  // This also holds for a store that has no records yet.
  expect(ask([storeOf()], [systemRandom(16)])).toHaveLength(ask([store], [systemRandom(16)]).length);
});

test("prefers the result from the store that found the record", () => {
  const [mine, shared] = [record(), record()];
  const stores = [storeOf(shared), storeOf(), storeOf(mine, shared)];
  for (const order of [stores, stores.toReversed()]) {
    const { results } = read(
      ask(order, [mine.searchKey, shared.searchKey, systemRandom(16), new Uint8Array(2)]),
    );
    expect(results.map(({ code }) => code)).toEqual([1, 1, 2, 3]);
    expect(results[0]?.ciphertext.subarray(0, 237)).toEqual(mine.payload);
  }
});

test("returns each event after the client's cursor exactly once", () => {
  const stores = [storeOf(), storeOf()];
  const all = read(ask(stores, []));
  expect(all).toMatchObject({ lastEventId: 7n, blockCount: 5n, knownBlockCount: 6n, knownTxOutCount: 60n });
  expect([all.missedBlocks, all.endedInvocations].map(({ length }) => length)).toEqual([1, 1]);
  const rest = read(ask(stores, [], 2n));
  expect([rest.missedBlocks, rest.endedInvocations].map(({ length }) => length)).toEqual([0, 1]);
  expect(read(ask(stores, [], 7n))).toMatchObject({ lastEventId: 7n, endedInvocations: [] });
  expect(read(ask(stores, [], NO_EVENTS))).toMatchObject({ lastEventId: NO_EVENTS, endedInvocations: [] });
});

test("does not count the blocks of a store that is unaware that they were rescanned", () => {
  const rng = (id: bigint, startBlock: bigint): StoreState["events"][number] => {
    const egressKey = { publicKey: systemRandom(32), version: 0 };
    return { id, event: { case: "rng", value: { invocationId: id, egressKey, startBlock } } };
  };
  const [outdated, current] = [storeOf(), storeOf()];
  outdated.publish({ ...state, events: [rng(1n, 1n)] });
  const heightWith = (startBlock: bigint, cursor: bigint) => {
    current.publish({ ...state, blockCount: 2n, events: [rng(1n, 1n), rng(2n, startBlock)] });
    return read(ask([outdated, current], [], cursor)).blockCount;
  };
  expect([heightWith(3n, 0n), heightWith(3n, 2n), heightWith(5n, 0n)]).toEqual([3n, 3n, 5n]);
});

test("rejects a query with too many keys", () => {
  const keys = Array.from({ length: 4097 }, () => new Uint8Array(16));
  expect(() => ask([storeOf()], keys)).toThrow(expect.objectContaining({ code: "Limit" }));
});

test("accepts valid records until the store is full", () => {
  const service = new ViewService();
  expect(() => service.addPacked(packRecords([record()]))).toThrow(
    expect.objectContaining({ code: "EnclaveNotInitialized" }),
  );
  service.makeRoom(64);
  const refused = [
    [{ ...record(), searchKey: new Uint8Array(15).fill(1) }, "KeyWrongSize"],
    [{ ...record(), searchKey: new Uint8Array(16) }, "KeyRejected"],
    [record(240), "ValueTooLarge"],
  ] as const;
  for (const [bad, code] of refused) {
    expect(() => service.addPacked(packRecords([bad]))).toThrow(expect.objectContaining({ code }));
  }
  expect(() => service.addPacked(packRecords(Array.from({ length: 1000 }, () => record())))).toThrow(
    expect.objectContaining({ code: "MapOverflow" }),
  );
});

test("rejects a query that has many more keys than its size accounts for", () => {
  const query = (count: number) => () =>
    ask(
      [storeOf()],
      Array.from({ length: count }, () => new Uint8Array(0)),
    );
  expect(query(10)).not.toThrow();
  expect(query(100)).toThrow(expect.objectContaining({ code: "Limit" }));
});

test("a missed range does not hide blocks that no shard has searched", () => {
  const router = storeOf();
  const query = { lastEventId: 0n, searchKeys: [] };
  const part = answerNow(router, query);
  // Block 3 is in the missed range, but another ingress key may have records in it.
  const later = { blocks: { startBlock: 4n, endBlock: 9n }, part };
  for (const endBlock of [4n, 3n]) {
    const earlier = { blocks: { startBlock: 0n, endBlock }, part: { ...part, blockCount: 3n } };
    expect(read(router.collate(query, [earlier, later])).blockCount).toBe(3n);
  }
});

test("rejects packed records that no host packs", () => {
  const service = new ViewService();
  service.makeRoom(16);
  const valid = packRecords([record()]);
  for (const [code, change] of [
    ["ValueTooLarge", { slots: valid.slots.with(0, 240) }],
    ["KeyRejected", { searchKeys: new Uint8Array(16) }],
    ["Argument", { slots: valid.slots.subarray(0, -1) }],
    ["Argument", { searchKeys: valid.searchKeys.subarray(1) }],
  ] as const) {
    expect(() => service.addPacked({ ...valid, ...change })).toThrow(expect.objectContaining({ code }));
  }
});
