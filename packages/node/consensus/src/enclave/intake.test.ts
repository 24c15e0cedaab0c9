import { concat } from "@mobilecoin-ts/crypto";
import { f, message } from "@mobilecoin-ts/wire";
import { expect, test } from "vitest";
import { intakeTask } from "./intake.ts";
import { decodeTx } from "./tx-decoding.ts";

const field = (tag: number, content: Uint8Array): Uint8Array =>
  message<{ readonly content: Uint8Array }>("Field", { content: f.bytes(tag, { required: true }) }).encode({
    content,
  });

/** Returns a transaction with input rules and 21,000 empty proof elements, each of which re-encodes to 3 messages. */
function buildSparseTx(padding: number): Uint8Array {
  const proof = field(2, concat(...new Array<Uint8Array>(10_500).fill(field(3, new Uint8Array(0)))));
  const input = concat(proof, proof, field(3, new Uint8Array(0)));
  return concat(field(1, field(1, input)), field(15, new Uint8Array(padding)));
}

// Validation decodes the stored bytes, and a failure at that point would reject every transaction in the batch.
test("intake never stores a longer encoding than it received", () => {
  const bytes = buildSparseTx(0);
  const stored = intakeTask.run([bytes])[0]!.replacement ?? bytes;
  expect(stored.length).toBe(bytes.length);
  expect(decodeTx(stored).prefix.inputs).toHaveLength(1);
});

test("intake rejects a transaction whose shorter encoding exceeds the decoding limits", () => {
  const bytes = buildSparseTx(950_000);
  expect(decodeTx(bytes).prefix.inputs).toHaveLength(1);
  expect(() => void intakeTask.run([bytes])).toThrow(expect.objectContaining({ code: "Serialization" }));
});
