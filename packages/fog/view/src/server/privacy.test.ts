import { AttestedClient, evidenceVerifier, ownIdentity } from "@mobilecoin-ts/attestation";
import { systemRandom } from "@mobilecoin-ts/curve";
import { quotingAt, ReportCache, startOptionsAt } from "@mobilecoin-ts/enclave";
import { viewAnswerCodec, viewQueryAadCodec, viewQueryCodec } from "@mobilecoin-ts/fog";
import { answerOf, type Shard, ShardRouter, singleStore } from "@mobilecoin-ts/fog-shards";
import { createLogger, MetricsRegistry } from "@mobilecoin-ts/service";
import { afterAll, beforeAll, expect, test } from "vitest";
import { KEY_LENGTH, packRecords } from "../enclave/packed-records.ts";
import { TEST_AUTHORITY, testSite } from "../testing/test-site.ts";
import { viewProgram } from "./view-server.ts";

const ROUTER = "router.test:443";
const KEYS = Array.from({ length: 6 }, () => systemRandom(KEY_LENGTH));
const RECORDS = KEYS.map((searchKey) => ({ searchKey, payload: systemRandom(237) }));

/** Everything that an operator can observe: enclave calls, logs and metrics. */
let seen: { readonly name: string; readonly bytes: Buffer }[] = [];
const see = (name: string, bytes: Uint8Array | string) => seen.push({ name, bytes: Buffer.from(bytes) });
const log = createLogger({
  name: "test",
  level: "trace",
  destination: { write: (line) => see("log", line) },
});
const metrics = new MetricsRegistry();

const parts = new AsyncDisposableStack();
let options: Awaited<ReturnType<typeof testSite>>;
let router: Awaited<ReturnType<typeof startEnclave>>;
let shards: readonly Shard[];
beforeAll(async () => {
  options = parts.use(await testSite());
  router = await startEnclave(ROUTER);
  // Three records each.
  shards = await Promise.all([startStore("first.test:443", 0), startStore("second.test:443", 3)]);
});
afterAll(() => parts.disposeAsync());

async function startEnclave(responderId: string) {
  const { site } = options;
  const observe = (direction: string, name: string, payload: Uint8Array) =>
    see(`${responderId} ${direction} ${name}`, payload);
  const enclave = parts.use(await viewProgram.start({ ...startOptionsAt(site), observe }));
  await enclave.calls.init({ responderId });
  parts.use(await ReportCache.start({ enclave: enclave.calls, provider: quotingAt(site, enclave) }));
  return enclave;
}

async function startStore(responderId: string, firstRecord: number): Promise<Shard> {
  const { calls } = await startEnclave(responderId);
  await calls.makeRoom({ capacity: 100 });
  await calls.addPackedRecords(packRecords(RECORDS.slice(firstRecord, firstRecord + 3)));
  const blockCount = BigInt(firstRecord + 3);
  await calls.publish({
    blockCount,
    blockTimestamp: 1n,
    knownBlockCount: blockCount,
    knownTxOutCount: blockCount,
    events: [],
  });
  return {
    name: responderId,
    blocks: { startBlock: BigInt(firstRecord), endBlock: BigInt(firstRecord + 3) },
    store: {
      auth: async (request) => (await calls.frontendAccept(request)).response,
      query: async (messages) => ({ answer: await answerOf(calls, messages, () => undefined), responderId }),
      close: () => undefined,
    },
  };
}

/** Creates a wallet, and records which enclave calls each query causes and their sizes. */
async function startWallet(queries: Pick<ShardRouter, "accept" | "query">, { measurement } = router) {
  const { root } = await TEST_AUTHORITY;
  const identities = [ownIdentity(measurement!.mrEnclave)];
  const session = new AttestedClient({
    responderId: ROUTER,
    verify: evidenceVerifier({ identities, root, time: () => new Date() }),
  });
  session.processAuthResponse((await queries.accept(session.authRequest())).response);
  return async (searchKeys: readonly Uint8Array[]) => {
    seen = [];
    const aad = viewQueryAadCodec.encode({ lastEventId: 7n, startBlock: 9n }, "wire");
    const answer = await queries.query(session.encrypt(aad, viewQueryCodec.encode({ searchKeys }, "wire")));
    see("metrics", await metrics.text());
    const { results } = viewAnswerCodec.decode(session.decrypt(answer), { form: "wire" });
    return {
      found: results.filter(({ code }) => code === 1).length,
      calls: seen
        .filter(({ name }) => name !== "log" && name !== "metrics")
        .map(({ name, bytes }) => `${name} ${bytes.length}`)
        .toSorted(),
      leaks: leaksOf(searchKeys),
    };
  };
}

/** Returns the places where search keys were observed, either raw or encoded as text. */
function leaksOf(searchKeys: readonly Uint8Array[]): readonly string[] {
  const forms = searchKeys.map((key) => Buffer.from(key)).flatMap((key) => [key, key.toString("hex")]);
  return seen.filter(({ bytes }) => forms.some((form) => bytes.includes(form))).map(({ name }) => name);
}

const strangers = (count: number) => Array.from({ length: count }, () => systemRandom(KEY_LENGTH));

test.each([
  [
    "a router and its stores",
    // Health probes run on a timer, and would appear among a query's calls on a slow machine.
    () =>
      new ShardRouter({
        enclave: router.calls,
        shards,
        service: "a",
        metrics,
        log,
        probeIntervalMs: 3_600_000,
      }),
  ],
  [
    "a store that serves wallets directly",
    () => singleStore({ enclave: router.calls, service: "b", metrics }),
  ],
])(
  "with %s, observers learn neither the query nor whether it matched (T1, T5, T6, T7)",
  async (_, queriesOf) => {
    const queries = queriesOf();
    if (!(queries instanceof ShardRouter)) {
      await router.calls.makeRoom({ capacity: 100 });
      await router.calls.addPackedRecords(packRecords(RECORDS));
      // Control: the check does detect keys, which the host legitimately passes in with the records.
      expect(leaksOf(KEYS)).toEqual([`${ROUTER} in addPackedRecords`]);
    }
    const ask = await startWallet(queries);
    // A session's first query triggers extra calls, and zero counters are omitted from the encoding.
    await ask([]);
    await ask([]);
    const { calls: ofNone, leaks } = await ask(strangers(6));
    expect(leaks).toEqual([]);
    for (const found of [0, 1, 2, 5, 6]) {
      const asked = await ask([...strangers(6 - found), ...KEYS.slice(0, found)]);
      expect(asked).toEqual({ found, calls: ofNone, leaks: [] });
    }
    if (queries instanceof ShardRouter) {
      for (const { name } of shards) {
        expect(ofNone.filter((call) => call.startsWith(`${name} in answerRouter`))).toHaveLength(1);
      }
    }
  },
);
