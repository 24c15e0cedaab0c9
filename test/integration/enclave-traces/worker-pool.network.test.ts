import {
  AttestedClient,
  createDevelopmentRoot,
  evidenceVerifier,
  ownIdentity,
  SimulatedQuotingEnclave,
} from "@mobilecoin-ts/attestation";
import type { EnclaveDeclaration, RunningEnclave } from "@mobilecoin-ts/enclave";
import {
  checkKeyImagesRequestCodec,
  checkKeyImagesResponseCodec,
  type EncryptedTxOutRecord,
  KEY_IMAGE_CODES,
  NO_TIMESTAMP,
  SEARCH_CODES,
  viewAnswerCodec,
  viewQueryCodec,
} from "@mobilecoin-ts/fog";
import { ALL_BLOCKS } from "@mobilecoin-ts/fog-shards";
import type { shardCalls } from "@mobilecoin-ts/fog-shards/calls";
import { expect, test } from "vitest";
import { ingestEnclave } from "../../../packages/fog/ingest/src/enclave-api/index.ts";
import { ingestEnclaveProgram } from "../../../packages/fog/ingest/src/enclave-host/index.ts";
import { ledgerEnclave } from "../../../packages/fog/ledger/src/calls/index.ts";
import { ledgerProgram } from "../../../packages/fog/ledger/src/server/ledger-server.ts";
import { packSpends } from "../../../packages/fog/ledger/src/testing/pack-spends.ts";
import { BATCH } from "../../../packages/fog/oblivious/src/kernel.ts";
import { range, scrambled } from "../../../packages/fog/oblivious/src/testing/fixtures.ts";
import { MAX_PAYLOAD_LENGTH } from "../../../packages/fog/view/src/enclave/findings.ts";
import { packRecords } from "../../../packages/fog/view/src/enclave/packed-records.ts";
import { viewEnclave } from "../../../packages/fog/view/src/enclave-api/index.ts";
import { viewProgram } from "../../../packages/fog/view/src/server/view-server.ts";
import { firstDifference } from "./execution-trace.ts";
import {
  createBlock,
  type Hint,
  toOtherFog,
  toOtherUser,
  toUser,
  user,
  withoutFog,
  wrongPadding,
} from "./ingest-scenarios.ts";
import { keyImage, searchKey } from "./map-shapes.ts";
import { startTappedEnclave, WORKERS } from "./tapped-enclave.ts";

// Each test runs two enclaves in step, with the same public inputs but different secrets and random numbers. The baseline
// never gets a hit and never sees a key twice. All messages and block counts must be identical in both.

const NO_AAD = new Uint8Array(0);
const STORE = "store.test:443";
const CAPACITY = 1000;

const authority = await createDevelopmentRoot({ now: new Date() });
const { root } = authority;

interface Tapped {
  takeEvents(): string[];
}

/** Checks that two enclaves did the same since the previous check, and that the tap saw their main thread and workers. */
function expectSameEvents(step: string, [baseline, other]: readonly [Tapped, Tapped]): void {
  const [expected, actual] = [baseline.takeEvents(), other.takeEvents()];
  const isMessage = (event: string) => !event.includes(": ran ");
  expect(firstDifference(`${step}: message`, expected.filter(isMessage), actual.filter(isMessage))).toEqual(
    [],
  );
  expect(firstDifference(`${step}: block`, expected, actual)).toEqual([]);
  for (const pattern of [/^thread \d+(?=: posted )/, /^thread \d+(?=: ran runTask |: ran handleCall )/]) {
    expect(new Set(expected.flatMap((event) => pattern.exec(event) ?? [])).size, step).toBe(1 + WORKERS);
  }
}

type Store = Tapped & RunningEnclave<EnclaveDeclaration<typeof shardCalls>>;

/** Connects a store to itself as a router, and to a client. Returns a function that sends a query along both routes. */
async function connect({ calls, measurement, takeEvents }: Store) {
  if (measurement === undefined) throw new Error("expected a simulated enclave");
  await calls.init({ responderId: STORE });
  const { report, contents } = await calls.newReport({});
  const quoting = new SimulatedQuotingEnclave({ authority, now: () => new Date() });
  await calls.cacheEvidence({ ...(await quoting.quote(report)), reportData: contents });
  const { response } = await calls.frontendAccept(await calls.backendInit({ responderId: STORE }));
  await calls.backendConnect({ responderId: STORE, response });
  const verify = evidenceVerifier({
    identities: [ownIdentity(measurement.mrEnclave)],
    root,
    time: () => new Date(),
  });
  const client = new AttestedClient({ responderId: STORE, verify });
  client.processAuthResponse((await calls.clientAccept(client.authRequest())).response);
  // Verifying evidence, which is public, takes variable time.
  takeEvents();

  return async (plaintext: Uint8Array): Promise<Uint8Array> => {
    client.decrypt(await calls.answerClient(client.encrypt(NO_AAD, plaintext)));
    const query = client.encrypt(NO_AAD, plaintext);
    const { sealedQuery, stores } = await calls.openQueryFor({ query, responderIds: [STORE] });
    const replies = [{ blocks: ALL_BLOCKS, responderId: STORE, reply: await calls.answerRouter(stores[0]!) }];
    return client.decrypt(await calls.collate({ sealedQuery, replies }));
  };
}

/** The keys in each store. The values of the first four are all zeros, all ones, mostly zeros, and the shortest. */
const STORED = range(1, BATCH + 44);
const ABSENT = 1000;

const QUERIES: Readonly<Record<string, readonly number[]>> = {
  "one hit": [5],
  "the same hit again": [5],
  "one miss": [ABSENT],
  "the same miss again": [ABSENT],
  "a value of zeros": [1],
  "a value of ones": [2],
  "values that are mostly zeros": [3, 4, 1],
  "the zero key": [0],
  "hits and misses": [ABSENT, 6, ABSENT + 1, 7],
  "repeated keys": [8, 8, ABSENT, ABSENT],
  // In these batches, a share is shorter than the batch.
  "many hits": STORED,
  "one key many times": STORED.map(() => 1),
};

/** Sends each of `QUERIES` to the second store, and equally many new, absent keys to the baseline. */
async function compareQueries(
  stores: readonly [Store, Store],
  encode: (keys: readonly number[]) => Uint8Array,
  decodeHits: (response: Uint8Array) => boolean[],
): Promise<void> {
  const [queryBaseline, queryOther] = await Promise.all([connect(stores[0]), connect(stores[1])]);
  for (const [i, [name, keys]] of Object.entries(QUERIES).entries()) {
    const misses = range((i + 2) * ABSENT, keys.length);
    const responses = await Promise.all([queryBaseline(encode(misses)), queryOther(encode(keys))]);
    expect(responses.map(decodeHits), name).toEqual(
      [misses, keys].map((all) => all.map((key) => STORED.includes(key))),
    );
    expectSameEvents(name, stores);
  }
}

/** Discards the events so far, which include Node.js's own messages with the path of each enclave's file. */
function discardStartup(enclaves: readonly Tapped[]): void {
  for (const { takeEvents } of enclaves) takeEvents();
}

function startPair<Enclave>(start: () => Promise<Enclave>): Promise<[Enclave, Enclave]> {
  return Promise.all([start(), start()]);
}

/** Runs a step with public inputs in both enclaves, whose keys are in different partitions, and compares their events. */
async function compareUpdate<Enclave extends Tapped>(
  step: string,
  pair: readonly [Enclave, Enclave],
  update: (enclave: Enclave) => Promise<unknown>,
): Promise<void> {
  await Promise.all(pair.map(update));
  expectSameEvents(step, pair);
}

test("view's threads and host see the same for every search key, record and partition (T4, T6)", async () => {
  await using cleanup = new AsyncDisposableStack();
  const stores = await startPair(() => startTappedEnclave(viewEnclave, viewProgram, root, cleanup));
  const zeros = new Uint8Array(MAX_PAYLOAD_LENGTH);
  const payloads = [zeros, zeros.map(() => 0xff), zeros.with(0, 1), new Uint8Array(0)];
  const records = [...STORED, ABSENT].map((key, i) => ({
    searchKey: searchKey(key),
    payload: payloads[i] ?? scrambled([key], 237),
  }));
  await Promise.all(stores.map(({ calls }) => calls.makeRoom({ capacity: CAPACITY })));
  discardStartup(stores);
  await compareUpdate("bulk load", stores, async ({ calls }) => {
    await calls.addPackedRecords(packRecords(records));
    await calls.finishLoading({});
  });
  await compareUpdate("writes and deletions", stores, async ({ calls }) => {
    for (const record of records.slice(0, 5)) await calls.addPackedRecords(packRecords([record]));
    await calls.addPackedRecords(packRecords(records.slice(0, 2)));
    await calls.removeRecords({ searchKeys: range(ABSENT, 5).map(searchKey) });
  });
  await compareQueries(
    stores,
    (keys) => viewQueryCodec.encode({ searchKeys: keys.map(searchKey) }, "wire"),
    (response) =>
      viewAnswerCodec
        .decode(response, { form: "wire" })
        .results.map(({ code }) => code === SEARCH_CODES.found),
  );
});

test("ledger's threads and host see the same for every key image, spend and partition (T3, T4, T6)", async () => {
  await using cleanup = new AsyncDisposableStack();
  const stores = await startPair(() => startTappedEnclave(ledgerEnclave, ledgerProgram, root, cleanup));
  const spends = [
    { index: 0n, timestamp: 0n },
    { index: 2n ** 32n - 1n, timestamp: NO_TIMESTAMP },
    { index: 1n, timestamp: 0n },
    { index: 0n, timestamp: 1n },
  ];
  const blocks = STORED.map((key, i) => ({
    ...(spends[i] ?? { index: BigInt(key), timestamp: 1_700_000_000n }),
    keyImages: [keyImage(key)],
  }));
  const pack = (startBlock: bigint, count: number) => ({
    ...packSpends(blocks.slice(0, count)),
    startBlock,
    endBlock: startBlock + 1n,
    txOutCount: 9n,
    latestBlockVersion: 3,
  });
  await Promise.all(stores.map(({ calls }) => calls.openMap({ capacity: CAPACITY })));
  discardStartup(stores);
  await compareUpdate("bulk load", stores, async ({ calls }) => {
    await calls.addBlocks(pack(0n, blocks.length));
    await calls.finishLoading({});
  });
  await compareUpdate("writes", stores, async ({ calls }) => {
    for (const count of range(1, 5)) await calls.addBlocks(pack(BigInt(count), count));
  });
  await compareQueries(
    stores,
    (keys) =>
      checkKeyImagesRequestCodec.encode({
        queries: keys.map((key) => ({ keyImage: keyImage(key), startBlock: 0n })),
      }),
    (response) =>
      checkKeyImagesResponseCodec.decode(response).results.map(({ code }) => code === KEY_IMAGE_CODES.spent),
  );
});

test("ingest's threads and host see the same for every recipient (T10)", async () => {
  await using cleanup = new AsyncDisposableStack();
  const enclaves = await startPair(async () => {
    const { calls, takeEvents } = await startTappedEnclave(
      ingestEnclave,
      ingestEnclaveProgram,
      root,
      cleanup,
    );
    const { ingressPublicKey, egressKey } = await calls.init({ responderId: STORE, userCapacity: CAPACITY });
    const records: EncryptedTxOutRecord[] = [];
    takeEvents();
    return {
      takeEvents,
      /** Scans a block, and returns the number of the user's outputs so far. */
      async scan(hints: readonly Hint[]): Promise<number> {
        const { blocks } = await calls.scan({ blocks: [createBlock(hints, ingressPublicKey)] });
        records.push(...blocks.flatMap((block) => block.records));
        return user.find(records, egressKey.publicKey).length;
      },
    };
  });
  // Each block is large enough to be split between the workers.
  const size = 18;
  const steps: [name: string, pattern: Hint[], found: number][] = [
    ["one user", [toUser], size],
    ["new users", [toOtherUser], size],
    ["an earlier user, another Fog, and wrong padding", [toUser, toOtherFog, wrongPadding], size + size / 3],
  ];
  for (const [name, pattern, found] of steps) {
    const hints = range(0, size).map((i) => pattern[i % pattern.length]!);
    const counts = await Promise.all([
      enclaves[0].scan(hints.map(() => withoutFog)),
      enclaves[1].scan(hints),
    ]);
    expect(counts, name).toEqual([0, found]);
    expectSameEvents(name, enclaves);
  }
});
