import {
  AttestedClient,
  createDevelopmentRoot,
  evidenceVerifier,
  ownIdentity,
  SimulatedQuotingEnclave,
  simulatedMeasurement,
  simulatedPlatform,
} from "@mobilecoin-ts/attestation";
import {
  checkKeyImagesRequestCodec,
  checkKeyImagesResponseCodec,
  getOutputsRequestCodec,
  getOutputsResponseCodec,
  NO_TIMESTAMP,
  viewAnswerCodec,
  viewQueryCodec,
} from "@mobilecoin-ts/fog";
import { ALL_BLOCKS } from "@mobilecoin-ts/fog-shards";
import { type ShardedService, ShardProgram } from "@mobilecoin-ts/fog-shards/trusted";
import type { PartitionThreads } from "@mobilecoin-ts/oblivious";
import { KeyImageService } from "../../../packages/fog/ledger/src/enclave/key-image-service.ts";
import { OutputStore } from "../../../packages/fog/ledger/src/enclave/output-store.ts";
import { packSpends } from "../../../packages/fog/ledger/src/testing/pack-spends.ts";
import { packTxOuts, sampleTxOut } from "../../../packages/fog/ledger/src/testing/sample-tx-outs.ts";
import { BATCH } from "../../../packages/fog/oblivious/src/kernel.ts";
import { createThreads, scrambled } from "../../../packages/fog/oblivious/src/testing/fixtures.ts";
import { MAX_PAYLOAD_LENGTH } from "../../../packages/fog/view/src/enclave/findings.ts";
import { packRecords } from "../../../packages/fog/view/src/enclave/packed-records.ts";
import { ViewService } from "../../../packages/fog/view/src/enclave/view-service.ts";
import type { Scenario, Scenarios, Trace } from "./execution-trace.ts";
import { keyImage, searchKey } from "./map-shapes.ts";

const NOW = new Date();
const NO_AAD = new Uint8Array(0);
const ROUTER = "router.test:443";
const STORES = [ROUTER, "store.test:443"];
const CAPACITY = 64;
const SHARDS = [0n, 20n, 10n].map((startBlock) => ({ startBlock, endBlock: startBlock + 10n }));

const authority = await createDevelopmentRoot({ now: NOW });
const { root } = authority;
const measurement = simulatedMeasurement(new Uint8Array(32).fill(1), 1);
const platform = simulatedPlatform({ ...measurement, productId: 1, securityVersion: 1, root });
const quoting = new SimulatedQuotingEnclave({ authority, now: () => NOW });
const verify = evidenceVerifier({ identities: [ownIdentity(measurement.mrEnclave)], root, time: () => NOW });

async function startProgram<Query, Part>(responderId: string, service: () => ShardedService<Query, Part>) {
  const { handlers } = new ShardProgram<Query, Part>(platform, {
    part: service().part,
    readQuery: (...input) => service().readQuery(...input),
    answer: (...input) => service().answer(...input),
    collate(query, parts) {
      const response = service().collate(query, parts);
      if (parts.length > 1)
        service().collate(
          query,
          SHARDS.map((blocks, i) => ({ blocks, part: parts[i]?.part })),
        );
      return response;
    },
  });
  await handlers.init({ responderId });
  const { report, contents } = await handlers.newReport({});
  await handlers.cacheEvidence({ ...(await quoting.quote(report)), reportData: contents });
  return handlers;
}

/**
 * Connects a client and two stores, the first of which also acts as the router. Returns a function that traces a query
 * from its decryption to the encryption of its response, and returns that response. The query is sent both through the
 * router and directly to the first store. The router also collates it as if a shard between the stores were down.
 *
 * @param createStores Creates the stores' contents. Each query gets new maps, so that they all start in the same state.
 */
async function connect<Query, Part>(createStores: () => readonly Promise<ShardedService<Query, Part>>[]) {
  let services = await Promise.all(createStores());
  const stores = await Promise.all(
    STORES.map((responderId, i) => startProgram(responderId, () => services[i]!)),
  );
  const router = stores[0]!;
  for (const [i, responderId] of STORES.entries()) {
    const { response } = await stores[i]!.frontendAccept(await router.backendInit({ responderId }));
    await router.backendConnect({ responderId, response });
  }
  const client = new AttestedClient({ responderId: ROUTER, verify });
  client.processAuthResponse((await router.clientAccept(client.authRequest())).response);

  return async (trace: Trace, plaintext: Uint8Array): Promise<Uint8Array> => {
    services = await Promise.all(createStores());
    const [direct, routed] = [client.encrypt(NO_AAD, plaintext), client.encrypt(NO_AAD, plaintext)];
    const [directResponse, routedResponse] = await trace(async () => {
      const response = await router.answerClient(direct);
      const { sealedQuery, stores: messages } = await router.openQueryFor({
        query: routed,
        responderIds: STORES,
      });
      await router.repeatQueryFor({ sealedQuery, responderId: ROUTER });
      const replies = [];
      for (const [i, responderId] of STORES.entries()) {
        replies.push({ blocks: ALL_BLOCKS, responderId, reply: await stores[i]!.answerRouter(messages[i]!) });
      }
      return [response, await router.collate({ sealedQuery, replies })] as const;
    });
    client.decrypt(directResponse);
    return client.decrypt(routedResponse);
  };
}

/** Creates a view store from the payload length of each search key's record. */
async function viewStore(
  payloadLengths: Record<number, number>,
  threads?: PartitionThreads,
): Promise<ViewService> {
  const service = new ViewService(threads);
  await service.makeRoom(CAPACITY);
  await service.addPacked(
    packRecords(
      Object.entries(payloadLengths).map(([byte, length]) => ({
        searchKey: searchKey(Number(byte)),
        payload: scrambled([Number(byte)], length),
      })),
    ),
  );
  await service.finishLoading();
  return service;
}

/** Creates a key image store with one block that spends one key image. */
async function ledgerStore(
  index: bigint,
  timestamp: bigint,
  byte: number,
  threads?: PartitionThreads,
): Promise<KeyImageService> {
  const service = new KeyImageService(threads);
  await service.openMap({ capacity: CAPACITY });
  const spends = packSpends([{ index, timestamp, keyImages: [keyImage(byte)] }]);
  await service.addBlocks({
    ...spends,
    startBlock: index,
    endBlock: index + 1n,
    txOutCount: 9n,
    latestBlockVersion: 3,
  });
  await service.finishLoading();
  return service;
}

const queryView = await connect(() => [
  viewStore({ 1: 161, 2: 0, 3: 237 }),
  viewStore({ 3: 237, 4: MAX_PAYLOAD_LENGTH, 5: 237 }, createThreads()),
]);
const queryLedger = await connect(() => [
  ledgerStore(0n, NO_TIMESTAMP, 1),
  ledgerStore(2n ** 32n - 1n, 1_700_000_000n, 2, createThreads()),
]);

/** Returns a scenario that searches for keys that are each derived from one byte. */
function search(...keyBytes: number[]): Scenario {
  return async (trace) => {
    const request = viewQueryCodec.encode({ searchKeys: keyBytes.map(searchKey) }, "wire");
    const { results } = viewAnswerCodec.decode(await queryView(trace, request), { form: "wire" });
    return results.map(({ code, payloadLength }) => `code ${code}, ${payloadLength} bytes`).join("; ");
  };
}

export const viewScenarios: Scenarios = {
  misses: search(8, 9),
  "a hit in both stores and one in the second": search(3, 5),
  "an old record and the longest one": search(1, 4),
  "an empty record and an invalid key": search(2, 0),
  "a miss and a hit": search(200, 3),
  "the same miss twice": search(255, 255),
  "the same key twice": search(5, 5),
};

/** Returns a scenario that checks key images that are each derived from one byte. */
function check(startBlock: bigint, ...keyBytes: number[]): Scenario {
  return async (trace) => {
    const queries = keyBytes.map((byte) => ({ keyImage: keyImage(byte), startBlock }));
    const response = await queryLedger(trace, checkKeyImagesRequestCodec.encode({ queries }));
    const { results } = checkKeyImagesResponseCodec.decode(response);
    return results.map(({ code, spentAt }) => `code ${code}, block ${spentAt}`).join("; ");
  };
}

export const ledgerScenarios: Scenarios = {
  unspent: check(1n, 8, 9),
  "spent in each store": check(1n, 1, 2),
  "unspent and spent": check(1n, 255, 1),
  "the same key image twice": check(1n, 2, 2),
  "the zero key image and a later start block": check(2n ** 40n, 0, 9),
};

/**
 * Returns a scenario that requests outputs from a ledger of 143, which has complete and incomplete tiles in both tiers. Its
 * incomplete page starts at 136. The layouts rotate from page to page, so that no position implies one.
 */
function getOutputs(...indices: bigint[]): Scenario {
  return async (trace) => {
    const store = new OutputStore(200, 2);
    const records = packTxOuts(Array.from({ length: 143 }, (_, i) => sampleTxOut(i, (i + (i >> 3)) % 8)));
    store.add({ firstIndex: 0, records, blockCount: 1n, latestBlockVersion: 3 });
    store.finishLoading();
    const request = getOutputsRequestCodec.encode({ indices, merkleRootBlock: 0n });
    const { results } = getOutputsResponseCodec.decode(await trace(async () => store.answer(request)));
    return results
      .map(({ code, output: { maskedAmount, eMemo } }) =>
        [code, maskedAmount?.version, maskedAmount?.maskedTokenId.length, eMemo?.length].join(),
      )
      .join("; ");
  };
}

export const outputScenarios: Scenarios = {
  ...Object.fromEntries(
    [0n, 1n, 2n, 3n, 4n, 5n, 6n, 7n].map((position) => [
      // The incomplete page lacks only its last output.
      `position ${position} in the first page and in the incomplete one`,
      getOutputs(position, 136n + position),
    ]),
  ),
  "the incomplete page twice": getOutputs(142n, 136n),
  "a complete page under an incomplete tile": getOutputs(135n, 131n),
  "the same output twice": getOutputs(66n, 66n),
  "beyond the ledger": getOutputs(144n, 2n ** 64n - 1n),
};

/** Returns the bytes of more keys than one kernel call takes, by repeating a pattern. */
const fillBatch = (...pattern: number[]) =>
  Array.from({ length: BATCH + 2 }, (_, i) => pattern[i % pattern.length]!);
const MISSES = Array.from({ length: 240 }, (_, i) => 10 + i);

export const viewBatchScenarios: Scenarios = {
  misses: search(...fillBatch(...MISSES)),
  hits: search(...fillBatch(1, 3, 3)),
};

export const ledgerBatchScenarios: Scenarios = {
  unspent: check(1n, ...fillBatch(...MISSES)),
  spent: check(1n, ...fillBatch(2, 1, 1)),
};

/** Returns a scenario in which several clients' queries are pending at the same time, in each kind of store. */
function queryConcurrently(...queries: number[][]): Scenario {
  return async (trace) => {
    const views = [await viewStore({ 1: 237, 2: 161 }), await viewStore({ 1: 237, 2: 161 }, createThreads())];
    const ledgers = [await ledgerStore(0n, 1n, 1), await ledgerStore(0n, 1n, 1, createThreads())];
    const searches = queries.map((bytes) => viewQueryCodec.encode({ searchKeys: bytes.map(searchKey) }));
    const checks = queries.map((bytes) => bytes.map(keyImage));
    const [parts] = await trace(() =>
      Promise.all([
        Promise.all(views.flatMap((view) => searches.map((one) => view.answer(view.readQuery(NO_AAD, one))))),
        Promise.all(ledgers.flatMap((ledger) => checks.map((one) => ledger.answer(one)))),
      ]),
    );
    return parts.map(({ findings }) => findings.codes.join("")).join(" ");
  };
}

export const concurrentScenarios: Scenarios = {
  "distinct keys": queryConcurrently([8, 9], [10, 11], [12, 13]),
  "the same query": queryConcurrently([1, 9], [1, 9], [1, 9]),
  "overlapping queries": queryConcurrently([1, 2], [2, 9], [9, 1]),
};

/** Loads, overwrites and removes public records. The only secrets are the random numbers, which choose the partitions. */
const updatePartitions: Scenario = async (trace) => {
  const service = new ViewService(createThreads());
  await service.makeRoom(CAPACITY);
  const records = [1, 2, 3, 4, 5, 6, 1].map((byte) => ({
    searchKey: searchKey(byte),
    payload: scrambled([byte], 237),
  }));
  const removed = [1, 2, 3, 9].map(searchKey);
  await trace(async () => {
    await service.addPacked(packRecords(records));
    await service.finishLoading();
    await service.addPacked(packRecords(records.slice(3)));
    await service.remove(removed);
  });
  const request = viewQueryCodec.encode({ searchKeys: [1, 4].map(searchKey) });
  return (await service.answer(service.readQuery(NO_AAD, request))).findings.codes.join("");
};

export const updateScenarios: Scenarios = {
  "first hash key": updatePartitions,
  "second hash key": updatePartitions,
  "third hash key": updatePartitions,
};
