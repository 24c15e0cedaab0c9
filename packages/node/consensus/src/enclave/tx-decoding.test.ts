import { concat } from "@mobilecoin-ts/crypto";
import { type Tx, txCodec } from "@mobilecoin-ts/transaction";
import { f, message } from "@mobilecoin-ts/wire";
import { describe, expect, test } from "vitest";
import { TestLedger } from "../testing/test-ledger.ts";
import { decodeProposedTx, decodeTx, MAX_TX_BYTES, splitTxList, txListCodec } from "./tx-decoding.ts";

const { tx } = new TestLedger(1).payment(0);
const bytes = txCodec.encode(tx);
/** A field with an unknown tag. */
const unknownField = (length: number): Uint8Array =>
  concat(Uint8Array.of(0x7a, (length & 0x7f) | 0x80, (length >> 7) & 0x7f), new Uint8Array(length));

/** Returns a transaction with the specified number of empty outputs. */
const outputsWithout = (count: number): Uint8Array => {
  const outputs = new Uint8Array(2 * count);
  for (let i = 0; i < count; i++) outputs[2 * i] = 0x12;
  const { length } = outputs;
  return concat(
    Uint8Array.of(0x0a, (length & 0x7f) | 0x80, ((length >> 7) & 0x7f) | 0x80, length >> 14),
    outputs,
  );
};

const shrink = (encoding: Uint8Array) => decodeProposedTx(encoding).replacement;

/** Returns the transaction with nested unknown groups, in the message that `path` selects by its field numbers. */
function withGroups(count: number, path: readonly number[]): Uint8Array {
  const groups = concat(new Uint8Array(count).fill(0x7b), new Uint8Array(count).fill(0x7c));
  const wrap = (content: Uint8Array, tag: number) =>
    message<{ readonly content: Uint8Array }>("Field", { content: f.bytes(tag) }).encode({ content });
  return concat(bytes, path.reduceRight(wrap, groups));
}

describe("a received transaction", () => {
  test("keeps its bytes", () => {
    expect(txCodec.encode(decodeTx(bytes))).toEqual(bytes);
    expect(shrink(bytes)).toBeUndefined();
  });

  test("is stripped of large unknown fields", () => {
    expect(shrink(concat(bytes, unknownField(16_000)))).toEqual(bytes);
  });

  test.each([[[]], [[1]], [[2]], [[1, 2]], [[1, 1, 2]], [[1, 1, 2, 3]], [[1, 1, 2, 3, 1]]])(
    "is relayed so that the reference can decode it, with the deepest groups in the fields %j",
    (path) => {
      const deepest = withGroups(100 - path.length, path);
      const list = message<{ readonly txs: readonly Tx[] }>("TxList", { txs: f.repeated(1, txCodec) });
      const relay = (encoding: Uint8Array | undefined) =>
        list.decode(txListCodec.encode([encoding ?? deepest]));
      expect(() => relay(deepest)).toThrow();
      expect(relay(shrink(deepest)).txs).toEqual([txCodec.decode(deepest)]);
      expect(shrink(withGroups(99 - path.length, path))).toBeUndefined();
      expect(() => shrink(withGroups(101 - path.length, path))).toThrow("cannot decode the transaction");
    },
  );

  test.each<[string, Uint8Array]>([
    ["garbage", Uint8Array.of(1, 2, 3)],
    ["truncated input", bytes.slice(0, -1)],
    ["oversized input", new Uint8Array(MAX_TX_BYTES + 1)],
    ["an excessively long list", outputsWithout(20_000)],
    ["excessively long nested lists", concat(...Array.from({ length: 8 }, () => outputsWithout(9000)))],
  ])("is rejected for %s", (_, bad) => {
    expect(() => decodeTx(bad)).toThrow(expect.objectContaining({ code: "Serialization" }));
  });

  test("decodes with too many outputs, which validation rejects later", () => {
    expect(decodeTx(outputsWithout(9000)).prefix.outputs).toHaveLength(9000);
  });

  test("is re-encoded if it has input rules", () => {
    const [input] = tx.prefix.inputs;
    const inputRules = {
      requiredOutputs: [],
      maxTombstoneBlock: 3n,
      partialFillOutputs: [],
      partialFillChange: undefined,
      minPartialFillValue: 0n,
    };
    const withRules = { ...tx, prefix: { ...tx.prefix, inputs: [{ ...input!, inputRules }] } };
    expect(shrink(txCodec.encode(withRules))).toEqual(txCodec.encode(withRules));
  });
});

describe("a list of transactions", () => {
  const received = (list: Uint8Array) => splitTxList(list).map((each) => txCodec.encode(decodeTx(each)));

  test("preserves their order", () => {
    expect(received(txListCodec.encode([bytes, bytes]))).toEqual([bytes, bytes]);
    expect(received(txListCodec.encode([]))).toEqual([]);
  });

  test("is rejected if it contains anything else", () => {
    for (const bad of [txListCodec.encode([Uint8Array.of(1)]), Uint8Array.of(0x0a, 5)]) {
      expect(() => received(bad)).toThrow(expect.objectContaining({ code: "Serialization" }));
    }
    const tooMany = txListCodec.encode(Array.from({ length: 5001 }, () => new Uint8Array(0)));
    expect(() => received(tooMany)).toThrow(expect.objectContaining({ code: "Serialization" }));
  });
});
