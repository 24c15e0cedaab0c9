import { concat } from "@mobilecoin-ts/crypto";
import { type TxOut, txOutCodec } from "@mobilecoin-ts/transaction";
import * as fc from "fast-check";
import { expect, test, vi } from "vitest";
import { randomTxOuts } from "../testing/random-tx-outs.ts";
import { packTxOuts, sampleTxOut } from "../testing/sample-tx-outs.ts";
import {
  countValidRecords,
  HAS_MEMO,
  HAS_TOKEN_ID,
  LAYOUT_AT,
  LAYOUT_COUNT,
  MEMO,
  OUTPUT_RECORD_LENGTH,
  packOutput,
  TOKEN_ID,
} from "./output-record.ts";

const LAYOUTS = Array.from({ length: LAYOUT_COUNT }, (_, layout) => layout);
/** An empty field with a number that outputs do not use. */
const UNKNOWN_FIELD = Uint8Array.of(0x7a, 0);

/** Packs from a longer buffer, as LMDB returns, into the middle of used memory. */
function pack(encoded: Uint8Array): Uint8Array {
  const records = new Uint8Array(OUTPUT_RECORD_LENGTH + 2).fill(0xee);
  packOutput(concat(encoded, new Uint8Array(80).fill(0x2a)), encoded.length, records, 1);
  expect([records[0], records.at(-1)]).toEqual([0xee, 0xee]);
  return records.slice(1, -1);
}

/** Packs an output through the codec, which only an unusual encoding reaches. */
const packDecoded = (txOut: TxOut) => pack(concat(UNKNOWN_FIELD, txOutCodec.encode(txOut)));

function attempt(run: () => Uint8Array): Uint8Array | "rejected" {
  try {
    return run();
  } catch {
    return "rejected";
  }
}

test("packs the usual encoding of every layout without the codec, and with the same result", async () => {
  using decode = vi.spyOn(txOutCodec, "decode");
  const layouts = new Set<number | undefined>();
  await fc.assert(
    fc.property(randomTxOuts, (txOut) => {
      decode.mockClear();
      const record = pack(txOutCodec.encode(txOut));
      expect(decode).not.toHaveBeenCalled();
      expect(record).toEqual(packDecoded(txOut));
      expect(decode).toHaveBeenCalledOnce();
      expect(countValidRecords(record)).toBe(1);
      layouts.add(record[LAYOUT_AT]);
    }),
    { seed: 1, numRuns: 200 },
  );
  expect(layouts).toEqual(new Set(LAYOUTS));
});

test.each(LAYOUTS)("agrees with the codec on every altered or truncated encoding of layout %i", (layout) => {
  const encoded = txOutCodec.encode(sampleTxOut(77, layout));
  const variants = [...encoded].flatMap((byte, at) => [
    encoded.with(at, byte ^ 0x70),
    encoded.with(at, byte - 1),
    encoded.subarray(0, at),
  ]);
  variants.push(concat(encoded, UNKNOWN_FIELD), concat(encoded, txOutCodec.encode(sampleTxOut(5))));
  for (const bytes of variants) {
    const expected = attempt(() => packTxOuts([txOutCodec.decode(bytes)]));
    expect(`${attempt(() => pack(bytes))}`).toBe(`${expected}`);
  }
});

test("rejects an output that no ledger can contain", () => {
  const txOut = sampleTxOut(3);
  const amount = { version: 2, commitment: new Uint8Array(32), maskedValue: 1n } as const;
  const amounts = [1, 7, 9].map((length) => ({ ...amount, maskedTokenId: new Uint8Array(length) }));
  for (const maskedAmount of [undefined, ...amounts])
    expect(() => packTxOuts([{ ...txOut, maskedAmount }])).toThrow("the ledger is invalid");
});

test.each(LAYOUTS)("accepts a record of layout %i only if its flags cover all of its bytes", (layout) => {
  const records = packTxOuts([sampleTxOut(1), sampleTxOut(2, layout)]);
  const isWithin = (at: number, { start, length }: typeof MEMO) => at >= start && at < start + length;
  for (let at = 0; at < OUTPUT_RECORD_LENGTH; at++) {
    const isUnused =
      at >= LAYOUT_AT ||
      (isWithin(at, TOKEN_ID) && !(layout & HAS_TOKEN_ID)) ||
      (isWithin(at, MEMO) && !(layout & HAS_MEMO));
    const count = () => countValidRecords(records.with(OUTPUT_RECORD_LENGTH + at, LAYOUT_COUNT + layout));
    if (isUnused) expect(count).toThrow("output record 1 is malformed");
    else expect(count()).toBe(2);
  }
  expect(() => countValidRecords(records.subarray(0, -1))).toThrow("got 527 bytes");
});
