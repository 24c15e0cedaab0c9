import { concat } from "@mobilecoin-ts/crypto";
import { encryptedTxOutRecordCodec } from "@mobilecoin-ts/fog";
import { f, message } from "@mobilecoin-ts/wire";
import { expect, test, vi } from "vitest";
import { type NewRecord, packRecords } from "../enclave/packed-records.ts";
import { packFetchedRecords } from "./pack-fetched-records.ts";

const blockCodec = message<{ records: readonly NewRecord[] }>("Block", {
  records: f.repeated(1, encryptedTxOutRecordCodec),
});

const record = (payloadLength: number, keyLength = 16) => ({
  searchKey: Uint8Array.from({ length: keyLength }, (_, i) => payloadLength + i + 1),
  payload: Uint8Array.from({ length: payloadLength }, (_, i) => 255 - i),
});

const fetched = (encoded: Uint8Array) => ({
  encoded,
  decode: vi.fn(() => blockCodec.decode(encoded).records),
});

function attempt(pack: () => unknown): unknown {
  try {
    return pack();
  } catch (error) {
    return String(error);
  }
}

test("packs records of every payload length without decoding them", () => {
  const records = Array.from({ length: 240 }, (_, length) => record(length));
  const input = fetched(blockCodec.encode({ records }));
  expect(packFetchedRecords(input)).toEqual(packRecords(records));
  expect(input.decode).not.toHaveBeenCalled();
});

test.each([
  ["KeyWrongSize", record(237, 15)],
  ["ValueTooLarge", record(240)],
])("rejects an invalid record with %s", (code, invalid) => {
  const input = fetched(blockCodec.encode({ records: [record(237), invalid] }));
  expect(() => packFetchedRecords(input)).toThrow(expect.objectContaining({ code }));
});

test("agrees with the codec on truncated, altered and extended encodings", () => {
  const valid = blockCodec.encode({ records: [record(3), record(130), record(0)] });
  const variants = [...valid.keys()].flatMap((at) => [
    valid.slice(0, at),
    ...[0, 0x0a, 0x12, 0x1a, 0x7f, 0x80, 0xff].map((byte) => valid.with(at, byte)),
  ]);
  for (const encoded of [...variants, concat(valid, Uint8Array.of(0x10, 1), valid)]) {
    const input = fetched(encoded);
    expect(attempt(() => packFetchedRecords(input))).toEqual(attempt(() => packRecords(input.decode())));
  }
});
