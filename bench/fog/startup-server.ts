/**
 * Starts one server, queries it and sends the figures to the parent process.
 * Usage: startup-server.ts view|ledger SOURCE RECORDS CAPACITY SECONDS
 */
import { deepStrictEqual } from "node:assert";
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createClient } from "@connectrpc/connect";
import {
  AttestedClient,
  type AttestedMessage,
  createDevelopmentRoot,
  evidenceVerifier,
  ownIdentity,
} from "@mobilecoin-ts/attestation";
import {
  checkKeyImagesRequestCodec,
  checkKeyImagesResponseCodec,
  KEY_IMAGE_CODES,
  SEARCH_CODES,
  viewAnswerCodec,
  viewQueryAadCodec,
  viewQueryCodec,
} from "@mobilecoin-ts/fog";
import { startFogLedger } from "@mobilecoin-ts/fog-ledger";
import { startFogView } from "@mobilecoin-ts/fog-view";
import { createLogger, grpcTransport, MetricsRegistry, sleep } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { FogKeyImageAPI } from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { FogViewAPI } from "@mobilecoin-ts/wire/gen/fog_view_pb";
import type { Figure } from "./figure.ts";
import { readUsage } from "./process-usage.ts";
import { spendAt } from "./startup-ledger.ts";
import { openDatabase, recordAt } from "./startup-records.ts";

/** The number of keys per query. About half of them are in the map. */
const KEYS = 100;

const [kind, source = "", ...numbers] = process.argv.slice(2);
const [records = 0, mapCapacity = 0, seconds = 0] = numbers.map(Number);

async function measure(): Promise<Figure[]> {
  await using stack = new AsyncDisposableStack();
  const authority = await createDevelopmentRoot({ now: new Date() });
  const sealFolder = stack.use(mkdtempDisposableSync(join(tmpdir(), "fog-startup-"))).path;
  const options = {
    chainId: "bench",
    site: { kind: "process", authority, sealFolder },
    mapCapacity,
    logger: createLogger({ name: `fog-${kind}`, level: "info" }),
    metrics: new MetricsRegistry(),
    onFatal(error: unknown) {
      throw error;
    },
  } as const;
  const withoutDatabase = readUsage();
  const database = kind === "view" ? stack.use(await openDatabase(source)) : undefined;
  const before = readUsage();
  let peakMemory = 0;
  const sampleMemory = () => {
    peakMemory = Math.max(peakMemory, readUsage().memory - (before.memory - withoutDatabase.memory));
  };

  const startedAt = performance.now();
  const server = stack.use(
    await (database === undefined
      ? startFogLedger({
          ...options,
          ledgerFolder: source,
          listen: new ServiceUri("fogLedger", "insecure-fog-ledger://127.0.0.1:0/"),
        })
      : startFogView({
          ...options,
          database,
          listen: new ServiceUri("fogView", "insecure-fog-view://127.0.0.1:0/"),
        })),
  );
  for (let polls = 0; !server.isReady(); polls++) {
    if (polls % 40 === 0) sampleMemory();
    await sleep(50);
  }
  const startupSeconds = (performance.now() - startedAt) / 1000;
  const startupCpu = readUsage().cpu - before.cpu;
  // A key image store can be ready up to 100 blocks early.
  await sleep(1000);

  const transport = stack.use(grpcTransport(server.uri, { chainId: options.chainId }));
  const [view, ledger] = [createClient(FogViewAPI, transport), createClient(FogKeyImageAPI, transport)];
  const identities = [ownIdentity(server.measurement!.mrEnclave)];
  const session = new AttestedClient({
    responderId: server.responderId,
    verify: evidenceVerifier({ identities, root: authority.root, time: () => new Date() }),
  });
  session.processAuthResponse(
    (await (kind === "view" ? view : ledger).auth({ data: session.authRequest() })).data,
  );
  const latencies: number[] = [];
  const exchange = async (
    send: (request: AttestedMessage) => Promise<AttestedMessage>,
    aad: Uint8Array,
    query: Uint8Array,
  ) => {
    const request = session.encrypt(aad, query);
    const sentAt = performance.now();
    const response = await send(request);
    latencies.push(performance.now() - sentAt);
    return session.decrypt(response);
  };

  async function queryView(indices: readonly number[]): Promise<void> {
    const expected = indices.map(recordAt);
    const aad = viewQueryAadCodec.encode({ lastEventId: 0n, startBlock: 0n }, "wire");
    const query = viewQueryCodec.encode({ searchKeys: expected.map(({ searchKey }) => searchKey) }, "wire");
    const { results } = viewAnswerCodec.decode(await exchange(view.query, aad, query), { form: "wire" });
    deepStrictEqual(
      results.map(({ code, ciphertext, payloadLength }) =>
        code === SEARCH_CODES.found ? ciphertext.slice(0, payloadLength) : code,
      ),
      expected.map(({ payload }, i) => (indices[i]! < records ? payload : SEARCH_CODES.notFound)),
    );
  }

  async function queryLedger(indices: readonly number[]): Promise<void> {
    const expected = indices.map(spendAt);
    const query = checkKeyImagesRequestCodec.encode({
      queries: expected.map(({ keyImage }) => ({ keyImage, startBlock: 0n })),
    });
    const { results } = checkKeyImagesResponseCodec.decode(
      await exchange(ledger.checkKeyImages, new Uint8Array(0), query),
    );
    deepStrictEqual(
      results.map(({ code, keyImage, spentAt, timestamp }) =>
        code === KEY_IMAGE_CODES.spent ? { keyImage, spentAt, timestamp } : code,
      ),
      expected.map((spend, i) => (indices[i]! < records ? spend : KEY_IMAGE_CODES.notSpent)),
    );
  }

  const query = kind === "view" ? queryView : queryLedger;
  await query([0, records - 1, records]);
  latencies.length = 0;
  const cpuBeforeQueries = readUsage({ isEnclaveOnly: true }).cpu;
  const end = performance.now() + seconds * 1000;
  do await query(Array.from({ length: KEYS }, () => Math.floor(Math.random() * 2 * records)));
  while (performance.now() < end);
  const cpuPerKey = (readUsage({ isEnclaveOnly: true }).cpu - cpuBeforeQueries) / (latencies.length * KEYS);
  sampleMemory();

  const name = `startup.${kind}.${records}`;
  const median = latencies.sort((a, b) => a - b)[latencies.length >> 1]!;
  return [
    { name: `${name}.cpu`, value: startupCpu / records, unit: "µs/record" },
    { name: `${name}.ready`, value: startupSeconds, unit: "s" },
    { name: `${name}.memory`, value: peakMemory / 1e6, unit: "MB" },
    { name: `${name}.query`, value: (1000 * median) / KEYS, unit: "µs/key" },
    { name: `${name}.query-cpu`, value: cpuPerKey, unit: "µs/key" },
  ];
}

process.send?.(await measure(), () => process.exit(0));
