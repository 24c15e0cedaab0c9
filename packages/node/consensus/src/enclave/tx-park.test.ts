import { Hc128Rng } from "@mobilecoin-ts/crypto";
import { memberRoots, txCodec } from "@mobilecoin-ts/transaction";
import { describe, expect, test } from "vitest";
import { TestLedger } from "../testing/test-ledger.ts";
import { listEffects } from "../tx-effects.ts";
import { intakeTask } from "./intake.ts";
import { type ProvenTxBytes, proposedTxCodec, provenTxCodec, TxPark } from "./tx-park.ts";

const ledger = new TestLedger(2);
const provenOf = (i: number): ProvenTxBytes => {
  const { tx, rootProofs } = ledger.payment(i);
  return { bytes: txCodec.encode(tx), summary: { ...listEffects(tx), provenRoots: memberRoots(rootProofs) } };
};
const [first, second] = [provenOf(0), provenOf(1)];

function park(): TxPark<ProvenTxBytes> {
  const rng = new Hc128Rng(new Uint8Array(32).fill(1));
  return new TxPark(provenTxCodec, (length) => rng.bytes(length));
}

const code = (attempt: () => unknown): unknown => {
  try {
    return attempt();
  } catch (error) {
    return error instanceof Error && "code" in error ? error.code : error;
  }
};

describe("a parked transaction", () => {
  test("can be opened repeatedly and is unchanged", () => {
    const parking = park();
    const rootless = { ...first, summary: { ...first.summary, provenRoots: [] } };
    const blobs = [parking.park(first), parking.park(second), parking.park(rootless)];
    expect(parking.open(blobs[0]!)).toEqual(first);
    expect(parking.open(blobs[1]!)).toEqual(second);
    expect(parking.open(blobs[2]!)).toEqual(rootless);
    expect(parking.open(blobs[0]!)).toEqual(first);
  });

  test("has a length that does not depend on its fee, tokens or tombstone block", () => {
    const { bytes, summary } = first;
    const { fields } = intakeTask.run([bytes])[0]!;
    const measure = (value: bigint): number[] => {
      const secrets = { fee: value, feeTokenId: value, tombstoneBlock: value };
      return [
        proposedTxCodec.encode({ bytes, fields: { ...fields, ...secrets, outputTokenIds: [value] } }).length,
        provenTxCodec.encode({ bytes, summary: { ...summary, prefix: { ...summary.prefix, ...secrets } } })
          .length,
      ];
    };
    for (const value of [1n, 8192n, 2n ** 64n - 1n]) expect(measure(value)).toEqual(measure(0n));
  });

  test("is rejected if any bit is flipped", () => {
    const parking = park();
    const blob = parking.park(first);
    for (const position of [0, 1000, blob.length - 30, blob.length - 20, blob.length - 1]) {
      const tampered = blob.slice();
      tampered[position]! ^= 1;
      expect(code(() => parking.open(tampered))).toBe("CacheCipher");
    }
    expect(code(() => parking.open(blob.slice(0, 10)))).toBe("CacheCipher");
    expect(code(() => parking.open(new Uint8Array(0)))).toBe("CacheCipher");
  });

  test("is rejected by another instance, and after the host modifies its copy", () => {
    const other = new TxPark(provenTxCodec, (length) => new Uint8Array(length).fill(9));
    const parking = park();
    const blob = parking.park(first);
    expect(code(() => other.open(blob))).toBe("CacheCipher");
    blob[5]! ^= 1;
    expect(code(() => parking.open(blob))).toBe("CacheCipher");
  });
});
