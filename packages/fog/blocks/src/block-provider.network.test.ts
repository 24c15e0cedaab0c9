import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import { NO_TIMESTAMP } from "@mobilecoin-ts/fog";
import { sampleLedger } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { isMembershipProofValid, txOutCodec } from "@mobilecoin-ts/transaction";
import { TimestampResultCode } from "@mobilecoin-ts/wire/gen/watcher_pb";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { BlockProvider } from "./block-provider.ts";
import { ledgerBlocks, openLedgerBlocks } from "./ledger-blocks.ts";
import { mobilecoindBlocks } from "./mobilecoind-blocks.ts";
import { serveMobilecoind } from "./testing/serve-mobilecoind.ts";
import { signatureTimestamps } from "./timestamps.ts";

const folder = mkdtempSync(join(tmpdir(), "fog-blocks-"));
const ledger = LedgerStore.open(join(folder, "ledger"), { create: true });
const timestamps = signatureTimestamps(ledger);
const server = await serveMobilecoind(ledger, timestamps);

beforeAll(() => {
  const recipients = [AccountKey.random().defaultSubaddress];
  for (const data of sampleLedger({ recipients, outputsPerRecipient: 6, blockCount: 4 })) {
    ledger.appendBlock(data);
  }
});

afterAll(async () => {
  await server.close({ graceMs: 0 });
  await ledger.close();
  rmSync(folder, { recursive: true });
});

const providers: [string, () => BlockProvider][] = [
  ["an open ledger", () => ledgerBlocks({ ledger, timestamps })],
  ["a mobilecoind", () => mobilecoindBlocks(server.uri)],
];

describe.each(providers)("blocks from %s", (_name, open) => {
  test("match the ledger, with undefined for missing blocks", async () => {
    await using provider = open();
    expect(await provider.blockCount()).toBe(4n);
    expect(await provider.latestBlock()).toEqual(ledger.latestBlock());
    const { blocks, latestBlock } = await provider.blocks([2n, 4n, 0n]);
    expect(latestBlock).toEqual(ledger.latestBlock());
    expect(blocks).toEqual([
      {
        block: ledger.block(2n),
        txOuts: ledger.blockContents(2n).outputs.map((txOut) => txOutCodec.encode(txOut)),
        keyImages: ledger.keyImagesOfBlock(2n),
        // Sample blocks are signed at their index.
        timestamp: { code: TimestampResultCode.TimestampFound, timestamp: 2n },
      },
      undefined,
      expect.objectContaining({
        block: ledger.block(0n),
        timestamp: { code: TimestampResultCode.BlockIndexOutOfBounds, timestamp: NO_TIMESTAMP },
      }),
    ]);
  });

  test("include outputs with proofs that share one root", async () => {
    await using provider = open();
    const proven = await provider.provenTxOuts([7n, 24n, 3n]);
    expect(proven.map((one) => one?.txOut)).toEqual([ledger.txOut(7n), undefined, ledger.txOut(3n)]);
    const root = ledger.rootElement().hash;
    for (const { txOut, proof } of proven.filter((one) => one !== undefined)) {
      expect(isMembershipProofValid(txOut, proof, root)).toBe(true);
    }
    expect(await provider.provenTxOuts([24n])).toEqual([undefined]);
  });

  test("can be searched for an output's location", async () => {
    await using provider = open();
    const { locations, latestBlock } = await provider.txOutLocations([
      ledger.txOut(13n).publicKey,
      new Uint8Array(32),
    ]);
    expect(latestBlock.index).toBe(3n);
    expect(locations).toEqual([
      {
        kind: "found",
        globalIndex: 13n,
        blockIndex: 2n,
        timestamp: { code: TimestampResultCode.TimestampFound, timestamp: 2n },
      },
      { kind: "notFound" },
    ]);
  });
});

test("reads a growing ledger directory, and uses signature timestamps if there is no watcher", async () => {
  await using provider = openLedgerBlocks({ ledgerFolder: join(folder, "ledger") });
  expect(await provider.blockCount()).toBe(4n);
  expect(await provider.timestamp(2n)).toEqual({
    code: TimestampResultCode.TimestampFound,
    timestamp: 2n,
  });
});

test("distinguishes an empty ledger from an unreachable mobilecoind", async () => {
  await using empty = LedgerStore.open(join(folder, "empty"), { create: true });
  await expect(ledgerBlocks({ ledger: empty }).blocks([0n])).rejects.toMatchObject({ code: "NotFound" });
  const gone = await serveMobilecoind(empty, timestamps);
  await gone.close();
  await using provider = mobilecoindBlocks(gone.uri);
  await expect(provider.blockCount()).rejects.toMatchObject({ code: "Grpc" });
});
