import { toBinary } from "@bufbuild/protobuf";
import { createClient } from "@connectrpc/connect";
import {
  createDevelopmentReportSigner,
  NO_TIMESTAMP,
  type ReportSigner,
  verifyReportChain,
} from "@mobilecoin-ts/fog";
import { ContentsVerifier } from "@mobilecoin-ts/fog/client";
import { type BlockTimestamp, ledgerBlocks } from "@mobilecoin-ts/fog-blocks";
import { grpcTransport } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { FogLedgerWaitAPI, WaitForBlockResponseSchema } from "@mobilecoin-ts/wire/gen/block_wait_pb";
import { TimestampResultCode } from "@mobilecoin-ts/wire/gen/watcher_pb";
import { afterAll, beforeAll, beforeEach, expect, test, vi } from "vitest";
import { LedgerWallet } from "../testing/ledger-wallet.ts";
import { TestLedger } from "../testing/test-ledger.ts";
import { testSite } from "../testing/test-site.ts";
import { startFogLedger } from "./start-fog-ledger.ts";

const parts = new AsyncDisposableStack();
const ledger = parts.use(new TestLedger(2));
const firstSigner = await createDevelopmentReportSigner(new Date());
const found = (timestamp: bigint): BlockTimestamp => ({
  code: TimestampResultCode.TimestampFound,
  timestamp,
});
let signer: ReportSigner | undefined;
let time = found(100n);
const provider = ledgerBlocks({ ledger: ledger.store, timestamps: () => time });
const reads = vi.spyOn(provider, "blocks");
let server: Awaited<ReturnType<typeof startFogLedger>>;
let client: ReturnType<typeof createClient<typeof FogLedgerWaitAPI>>;

beforeAll(async () => {
  const listen = new ServiceUri("fogLedger", "insecure-fog-ledger://127.0.0.1:0/");
  const site = parts.use(await testSite());
  server = parts.use(await startFogLedger({ ...site, provider, listen, findSigner: () => signer }));
  client = createClient(FogLedgerWaitAPI, parts.use(grpcTransport(server.uri)));
  await vi.waitFor(() => expect(server.isReady()).toBe(true), { timeout: 60_000 });
});
afterAll(() => parts.disposeAsync());
beforeEach(() => {
  signer = firstSigner;
  time = found(100n);
  reads.mockClear();
});

/** Adds blocks, and returns the previous count once the server has them. It requests no contents. */
async function grow(count: number, outputsPerBlock?: number): Promise<bigint> {
  const start = ledger.store.blockCount();
  ledger.grow(count, outputsPerBlock);
  await client.waitForBlock({ blockCount: ledger.store.blockCount() - 1n });
  return start;
}

const wait = (blockCount: bigint, hasChain = false) =>
  client.waitForBlock({ blockCount, wantsContents: true, hasChain });

function createVerifier({ chain } = firstSigner): ContentsVerifier {
  const { authoritySpki } = verifyReportChain(chain, new Date());
  return new ContentsVerifier({ chainId: "test", authoritySpki });
}

test("all wallets receive the same signed blocks, which are read once, and the chain unless they know it", async () => {
  const start = await grow(2);
  const responses = await Promise.all(Array.from({ length: 20 }, () => wait(start)));
  expect(responses).toEqual(responses.map(() => responses[0]));
  const verifier = createVerifier();
  expect(verifier.verify(start, responses[0]!)).toEqual(
    [start, start + 1n].map((index) => {
      const { outputs, keyImages } = ledger.store.blockData(index).contents;
      return {
        index,
        firstTxOutIndex: 3n * index,
        outputs,
        keyImages,
        timestamp: 100n,
        spendTimestamp: 100n,
      };
    }),
  );

  const later = await wait(start + 1n, verifier.hasChain);
  expect(later).toMatchObject({ hasContents: true, blocks: responses[0]!.blocks.slice(1), chain: [] });
  expect(reads.mock.calls).toEqual([[[start]], [[start + 1n]]]);
});

test("a request without the new fields, or to a server without a key, receives only the count", async () => {
  const start = await grow(1);
  const responses = [await client.waitForBlock({ blockCount: start })];
  signer = undefined;
  responses.push(await wait(start));
  for (const response of responses)
    expect(toBinary(WaitForBlockResponseSchema, response)).toEqual(Uint8Array.of(8, Number(start) + 1));
  expect(reads).not.toHaveBeenCalled();
});

const WITHOUT_CONTENTS = { hasContents: true, blocks: [], chain: [] };

test("a response has at most eight blocks", async () => {
  const start = await grow(9);
  expect(await wait(start)).toMatchObject({ ...WITHOUT_CONTENTS, blockCount: start + 9n });
  expect(reads).not.toHaveBeenCalled();
  expect((await wait(start + 1n)).blocks).toHaveLength(8);
});

test("blocks that exceed the size limit alone or together have no contents, and are read once", async () => {
  const readKey = vi.fn(() => firstSigner.privateKey);
  signer = {
    chain: firstSigner.chain,
    get privateKey() {
      return readKey();
    },
  };
  const start = await grow(1, 100);
  for (const _ of [1, 2]) expect(await wait(start)).toMatchObject(WITHOUT_CONTENTS);
  expect(readKey).not.toHaveBeenCalled();
  await grow(2, 50);
  expect(await wait(start)).toMatchObject(WITHOUT_CONTENTS);
  for (const _ of [1, 2]) expect(await wait(start + 1n)).toMatchObject(WITHOUT_CONTENTS);
  expect((await wait(start + 2n)).blocks).toHaveLength(1);
  expect(reads).toHaveBeenCalledTimes(3);
});

test("after a renewal, earlier blocks verify under the new chain, and an expired chain has no contents", async () => {
  const start = await grow(1);
  await wait(start);
  await grow(1);
  signer = await createDevelopmentReportSigner(new Date());
  expect(createVerifier(signer).verify(start, await wait(start))).toHaveLength(2);

  signer = await createDevelopmentReportSigner(new Date(Date.UTC(1980, 0)));
  expect(await wait(start)).toMatchObject(WITHOUT_CONTENTS);
});

test.each([
  { loaded: found(100n), timestamp: 100n, spendTimestamp: 100n },
  {
    loaded: { code: TimestampResultCode.Unavailable, timestamp: NO_TIMESTAMP, earlierTime: 7n },
    timestamp: NO_TIMESTAMP,
    spendTimestamp: 7n,
  },
])(
  "contents keep the spend time $spendTimestamp after an earlier signature",
  async ({ loaded, ...times }) => {
    time = loaded;
    const start = await grow(1);
    time = found(5n);
    expect(createVerifier().verify(start, await wait(start))).toMatchObject([times]);
    using wallet = await LedgerWallet.connect(server);
    const { results } = await wallet.checkKeyImages(ledger.spentIn(Number(start)));
    expect(results).toMatchObject([{ timestamp: times.spendTimestamp }]);
  },
);

test("a block without a final timestamp, or one that cannot be read, is announced without contents", async () => {
  time = { code: TimestampResultCode.BlockIndexOutOfBounds, timestamp: NO_TIMESTAMP };
  expect(await wait(await grow(1))).toMatchObject(WITHOUT_CONTENTS);

  time = found(100n);
  const start = await grow(1);
  reads.mockClear().mockRejectedValueOnce(new Error("disk failure"));
  for (const _ of [1, 2])
    expect(await wait(start)).toMatchObject({ ...WITHOUT_CONTENTS, blockCount: start + 1n });
  expect(reads).toHaveBeenCalledOnce();
});
