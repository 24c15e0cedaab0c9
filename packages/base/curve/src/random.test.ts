import { expect, test } from "vitest";
import { systemRandom } from "./random.ts";
import { Scalar } from "./scalar.ts";
import { ScalarVector } from "./scalar-vector.ts";
import { RandomnessAudit } from "./testing/randomness-audit.ts";

test.each([1, 32, 65_536, 65_537, 200_000])("all of %i random bytes come from the platform", (length) => {
  using audit = new RandomnessAudit();
  for (const bytes of [systemRandom(length), systemRandom(length)]) {
    expect(bytes).toHaveLength(length);
    for (let at = 0; at < length; at += 65_536) {
      const chunk = bytes.subarray(at, at + 65_536);
      audit.claim(`the chunk at ${at}`, chunk.length, chunk);
    }
  }
});

test("each random scalar is uniform, because it reduces 64 fresh bytes", () => {
  using audit = new RandomnessAudit();
  using vector = ScalarVector.random(300);
  for (const scalar of [Scalar.random(), Scalar.random(), ...vector.toScalars()])
    audit.claimScalar("a scalar", scalar);
});

test("control: the audit rejects old, constant, short and reused values", () => {
  const old = systemRandom(32);
  using audit = new RandomnessAudit();
  const [used, short] = [systemRandom(32), systemRandom(32).fill(0, 16)];
  audit.claim("a key", 32, used);
  for (const value of [old, new Uint8Array(32), short, used])
    expect(() => audit.claim("a key", 32, value)).toThrow("a key does not come from 32 unused bytes");
  expect(() => audit.claim("a nonce", 16, used.subarray(16))).toThrow("a nonce");
  expect(() => audit.claimScalar("a scalar", Scalar.fromBytesModOrder(systemRandom(32)))).toThrow("a scalar");
});
