import { Code, createClient } from "@connectrpc/connect";
import { checkKeyImagesResponseCodec, KEY_IMAGE_CODES, NO_TIMESTAMP, OUTPUT_CODES } from "@mobilecoin-ts/fog";
import { ledgerBlocks, signatureTimestamps } from "@mobilecoin-ts/fog-blocks";
import type { ShardServer } from "@mobilecoin-ts/fog-shards";
import { grpcTransport } from "@mobilecoin-ts/service";
import { isMembershipProofValid } from "@mobilecoin-ts/transaction";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { FogKeyImageAPI, LedgerAPI } from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { Health, HealthCheckResponse_ServingStatus as Status } from "@mobilecoin-ts/wire/gen/health_pb";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { LedgerWallet } from "../testing/ledger-wallet.ts";
import { TestLedger } from "../testing/test-ledger.ts";
import { testSite } from "../testing/test-site.ts";
import { startFogLedger } from "./start-fog-ledger.ts";

const parts = new AsyncDisposableStack();
const ledger = parts.use(new TestLedger(4));
let fog: ShardServer;
let wallet: LedgerWallet;

beforeAll(async () => {
  const provider = ledgerBlocks({ ledger: ledger.store, timestamps: signatureTimestamps(ledger.store) });
  const listen = new ServiceUri("fogLedger", "insecure-fog-ledger://127.0.0.1:0/");
  fog = parts.use(await startFogLedger({ ...parts.use(await testSite()), provider, listen, partitions: 2 }));
  wallet = parts.use(await LedgerWallet.connect(fog));
  const health = createClient(Health, wallet.transport);
  await vi.waitFor(async () => expect((await health.check({})).status).toBe(Status.SERVING), {
    timeout: 60_000,
  });
  // A store starts serving when it has nearly all blocks, but these tests query the last one.
  await vi.waitFor(async () => expect((await wallet.checkKeyImages()).blockCount).toBe(4n), {
    timeout: 60_000,
  });
});
afterAll(() => parts.disposeAsync());

const UNSPENT = new Uint8Array(32).fill(9);

describe("key images", () => {
  test("are reported as spent in a block, or as unspent in the blocks read so far", async () => {
    const answer = await wallet.checkKeyImages(ledger.spentIn(3), UNSPENT, ledger.spentIn(1));
    const found = { timestampResultCode: 1, code: KEY_IMAGE_CODES.spent };
    expect(answer).toEqual({
      blockCount: 4n,
      txOutCount: 12n,
      latestBlockVersion: 0,
      maxBlockVersion: 4,
      results: [
        { ...found, keyImage: ledger.spentIn(3), spentAt: 3n, timestamp: 3n },
        { ...found, keyImage: UNSPENT, spentAt: 1n, timestamp: NO_TIMESTAMP, code: KEY_IMAGE_CODES.notSpent },
        { ...found, keyImage: ledger.spentIn(1), spentAt: 1n, timestamp: 1n },
      ],
    });
    expect((await wallet.checkKeyImages()).results).toEqual([]);
  });

  test("can be checked 60,000 at a time, within gRPC's default message limit", async () => {
    const keyImages = Array.from({ length: 60_000 }, (): Uint8Array => UNSPENT).with(-1, ledger.spentIn(1));
    const { results } = await wallet.checkKeyImages(...keyImages);
    expect([results.length, results.at(-1)?.code]).toEqual([60_000, KEY_IMAGE_CODES.spent]);
    expect(wallet.answerLengths.at(-1)).toBeLessThan(4_000_000);
    await expect(wallet.checkKeyImages(...keyImages, UNSPENT)).rejects.toMatchObject({
      code: Code.InvalidArgument,
    });
  });

  test("are 32 zero bytes if they are empty, as the Swift SDK's tests expect", async () => {
    const request = wallet.session.encrypt(new Uint8Array(0), Uint8Array.of(0x0a, 2, 0x0a, 0));
    const response = await createClient(FogKeyImageAPI, wallet.transport).checkKeyImages(request);
    const answer = checkKeyImagesResponseCodec.decode(wallet.read(response));
    expect(answer.results).toMatchObject([{ keyImage: new Uint8Array(32), code: KEY_IMAGE_CODES.notSpent }]);
    expect(answer).toEqual(await wallet.checkKeyImages(new Uint8Array(32)));
  });

  test("cannot be omitted from many entries to hide a query's cost", async () => {
    const entries = Array.from({ length: 100 }, () => [0x0a, 0]);
    const request = wallet.session.encrypt(new Uint8Array(0), Uint8Array.from(entries.flat()));
    const call = createClient(FogKeyImageAPI, wallet.transport).checkKeyImages(request);
    await expect(call).rejects.toMatchObject({ code: Code.InvalidArgument });
  });

  test("get responses of the same length whether or not they are spent (T3)", async () => {
    wallet.answerLengths.length = 0;
    await wallet.checkKeyImages(ledger.spentIn(1), ledger.spentIn(2));
    await wallet.checkKeyImages(UNSPENT, ledger.spentIn(2));
    await wallet.checkKeyImages(UNSPENT, UNSPENT.with(1, 1));
    expect(new Set(wallet.answerLengths).size).toBe(1);
  });

  test("can be queried on a stream, which ends at an invalid request", async () => {
    const client = createClient(LedgerAPI, wallet.transport);
    const request = wallet.session.encrypt(new Uint8Array(0), new Uint8Array(0));
    const answers = client.request(
      (async function* () {
        yield { requestData: { case: "checkKeyImages" as const, value: request } };
        yield {};
      })(),
    );
    const iterator = answers[Symbol.asyncIterator]();
    const { value } = await iterator.next();
    expect(value?.responseData.case).toBe("checkKeyImageResponse");
    wallet.read(value!.responseData.value as Parameters<LedgerWallet["read"]>[0]);
    await expect(iterator.next()).rejects.toMatchObject({ code: Code.InvalidArgument });
  });
});

describe("outputs", () => {
  test("have proofs that share one root, and are empty if they do not exist", async () => {
    const { results, ...standing } = await wallet.outputs(11n, 2n, 12n);
    expect(standing).toEqual({ blockCount: 4n, txOutCount: 12n, latestBlockVersion: 0, maxBlockVersion: 4 });
    expect(results.map(({ index, code }) => [index, code])).toEqual([
      [11n, OUTPUT_CODES.exists],
      [2n, OUTPUT_CODES.exists],
      [12n, OUTPUT_CODES.doesNotExist],
    ]);
    const root = ledger.store.rootElement().hash;
    for (const { index, output, proof } of results.slice(0, 2)) {
      expect(output).toEqual(ledger.store.txOut(index));
      expect(isMembershipProofValid(output, proof, root)).toBe(true);
    }
  });

  test("cannot be fetched with an oversized or malformed request", async () => {
    const invalid = { code: Code.InvalidArgument };
    await expect(wallet.outputs(...Array.from({ length: 2001 }, () => 0n))).rejects.toMatchObject({
      ...invalid,
      rawMessage: "Request size exceeds limit",
    });
    await expect(wallet.outputsFor(Uint8Array.of(0x0d))).rejects.toMatchObject(invalid);
    // The session is still usable.
    expect((await wallet.outputs(0n)).results).toHaveLength(1);
  });
});

test("picks up new blocks, and checks the chain id on every service", async () => {
  ledger.grow(1);
  await expect.poll(async () => (await wallet.checkKeyImages()).blockCount).toBe(5n);
  const other = grpcTransport(fog.uri, { chainId: "other" });
  const refused = { code: Code.FailedPrecondition };
  await expect(createClient(FogKeyImageAPI, other).checkKeyImages({})).rejects.toMatchObject(refused);
  await expect(createClient(FogKeyImageAPI, other).auth({})).rejects.toMatchObject(refused);
  other.close();
});
