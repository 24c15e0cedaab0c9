import { Point, Scalar } from "@mobilecoin-ts/curve";
import { beforeAll, describe, expect, test } from "vitest";
import { blockVersion } from "../tx-out/block-version.ts";
import type { InputRules } from "./input-rules.ts";
import { keyImagesOf, verifyRingCt, verifyRingCtBatch } from "./ring-ct-verify.ts";
import { chainOf, rejectionsOf } from "./testing/rejections-of.ts";
import { TestPayment } from "./testing/test-payment.ts";
import type { SignatureRctBulletproofs, Tx } from "./tx.ts";

const VERSIONS = [0, 1, 2, 3, 4].map(blockVersion);
const NO_POINT = new Uint8Array(32).fill(0xff);
const IDENTITY = new Uint8Array(32);
const NO_BYTES = new Uint8Array(0);
const NO_RULES: InputRules = {
  requiredOutputs: [],
  maxTombstoneBlock: 0n,
  partialFillOutputs: [],
  partialFillChange: undefined,
  minPartialFillValue: 0n,
};

const txs: Tx[] = [];
let mixed: Tx;

beforeAll(() => {
  mixed = TestPayment.make(blockVersion(3), {
    inputs: [
      { value: 10n, tokenId: 7n },
      { value: 400_000_005n, tokenId: 0n },
    ],
    outputs: [
      { value: 10n, tokenId: 7n },
      { value: 5n, tokenId: 0n },
    ],
  }).sign();
});

function at(version: number): Tx {
  txs[version] ??= TestPayment.make(blockVersion(version)).sign();
  return txs[version];
}

let threeTokensTx: Tx | undefined;

function threeTokens(): Tx {
  const amounts = [0n, 7n, 8n].map((tokenId) => ({ value: 10n, tokenId }));
  const options = { inputs: amounts, outputs: amounts, fee: { value: 0n, tokenId: 0n } };
  threeTokensTx ??= TestPayment.make(blockVersion(3), options).sign();
  return threeTokensTx;
}

function verdict(version: number, tx: Tx, changes: Partial<SignatureRctBulletproofs> = {}): string[] {
  const statement = {
    blockVersion: blockVersion(version),
    prefix: tx.prefix,
    signature: { ...tx.signature, ...changes },
  };
  return rejectionsOf(() => verifyRingCt(statement));
}

const withPrefix = (tx: Tx, changes: Partial<Tx["prefix"]>): Tx => ({
  ...tx,
  prefix: { ...tx.prefix, ...changes },
});

function withRules(tx: Tx, ...indices: number[]): Tx {
  return withPrefix(tx, {
    inputs: tx.prefix.inputs.map((input, i) =>
      indices.includes(i) ? { ...input, inputRules: NO_RULES } : input,
    ),
  });
}

function withCommitment(tx: Tx, output: number, commitment: Uint8Array): Tx {
  return withPrefix(tx, {
    outputs: tx.prefix.outputs.map((out, i) =>
      i === output ? { ...out, maskedAmount: { ...out.maskedAmount!, commitment } } : out,
    ),
  });
}

const replace = <T>(list: readonly T[], index: number, value: T): T[] =>
  list.map((old, i) => (i === index ? value : old));

describe("a valid signature verifies", () => {
  test.each(VERSIONS)("at block version %i, but not at versions with a different format", (version) => {
    expect(verdict(version, at(version))).toEqual([]);
    // Versions 0 and 1 sign the same message, as do versions 3 and 4.
    for (const other of VERSIONS) {
      const same = other === version || (other <= 1 && version <= 1) || (other >= 3 && version >= 3);
      expect(verdict(other, at(version)).length === 0).toBe(same);
    }
  });

  test("with several tokens", () => {
    expect(mixed.signature.rangeProofs.length).toBe(2);
    expect(verdict(3, mixed)).toEqual([]);
  });
});

describe("a signature is rejected", () => {
  test("with TokenIdNotAllowed for a nonzero fee token before block version 2", () => {
    const mutated = withPrefix(at(1), { feeTokenId: 1n });
    expect(verdict(1, mutated)).toEqual(["ringCt: TokenIdNotAllowed"]);
    expect(verdict(0, withRules(mutated, 0, 1))).toEqual(["ringCt: TokenIdNotAllowed"]);
    expect(verdict(2, withPrefix(at(2), { feeTokenId: 1n }))).not.toContain("ringCt: TokenIdNotAllowed");
  });

  test("with AllRingsPresigned, even if there are no rings", () => {
    expect(verdict(3, withRules(at(3), 0, 1), { ringSignatures: [] })).toEqual(["ringCt: AllRingsPresigned"]);
    expect(verdict(3, withPrefix(at(3), { inputs: [] }))).toEqual(["ringCt: AllRingsPresigned"]);
    expect(verdict(3, withRules(at(3), 0))).toEqual([
      "ringCt: RingSignature",
      "ring-signature: InvalidSignature",
    ]);
  });

  test("with LengthMismatch for ring signatures first, then for pseudo-outputs", () => {
    const { ringSignatures, pseudoOutputCommitments } = at(3).signature;
    expect(verdict(3, at(3), { ringSignatures: ringSignatures.slice(1), pseudoOutputTokenIds: [] })).toEqual([
      "ringCt: LengthMismatch",
    ]);
    expect(
      verdict(3, at(3), {
        pseudoOutputCommitments: [...pseudoOutputCommitments, NO_POINT],
        pseudoOutputTokenIds: [],
      }),
    ).toEqual(["ringCt: LengthMismatch"]);
  });

  test("if there is not one token id per input and output, or if any are present before block version 3", () => {
    expect(verdict(3, at(3), { pseudoOutputTokenIds: [0n], outputTokenIds: [] })).toEqual([
      "ringCt: MissingPseudoOutputTokenIds",
    ]);
    expect(verdict(3, at(3), { pseudoOutputTokenIds: [0n, 0n, 0n] })).toEqual([
      "ringCt: MissingPseudoOutputTokenIds",
    ]);
    expect(verdict(4, at(4), { outputTokenIds: [0n, 0n, 0n] })).toEqual(["ringCt: MissingOutputTokenIds"]);
    for (const version of [0, 1, 2]) {
      expect(verdict(version, at(version), { pseudoOutputTokenIds: [0n], outputTokenIds: [0n] })).toEqual([
        "ringCt: PseudoOutputTokenIdsNotAllowed",
      ]);
      expect(verdict(version, at(version), { outputTokenIds: [0n] })).toEqual([
        "ringCt: OutputTokenIdsNotAllowed",
      ]);
    }
  });

  test("with DuplicateKeyImage before any point is decoded", () => {
    const [first] = at(3).signature.ringSignatures;
    const mutated = withCommitment(at(3), 0, NO_POINT);
    expect(verdict(3, mutated, { ringSignatures: [first!, first!] })).toEqual(["ringCt: DuplicateKeyImage"]);
    // The token id lists are checked first.
    expect(verdict(3, mutated, { ringSignatures: [first!, first!], outputTokenIds: [] })).toEqual([
      "ringCt: MissingOutputTokenIds",
    ]);
  });

  test("with InvalidCurvePoint for output and pseudo-output commitments, before range proofs are checked", () => {
    const invalid = ["ringCt: RingSignature", "ring-signature: InvalidCurvePoint"];
    expect(verdict(3, withCommitment(at(3), 1, NO_POINT), { rangeProofs: [] })).toEqual(invalid);
    const { pseudoOutputCommitments } = at(3).signature;
    expect(
      verdict(3, at(3), {
        pseudoOutputCommitments: replace(pseudoOutputCommitments, 1, NO_POINT),
        rangeProofs: [],
      }),
    ).toEqual(invalid);
  });

  test("if the range proofs are in the wrong field for the block version", () => {
    const { rangeProofBytes } = at(2).signature;
    expect(verdict(2, at(2), { rangeProofs: [rangeProofBytes], rangeProofBytes: NO_BYTES })).toEqual([
      "ringCt: TooManyRangeProofs",
    ]);
    expect(verdict(3, at(3), { rangeProofBytes, rangeProofs: [] })).toEqual(["ringCt: UnexpectedRangeProof"]);
  });

  test("with RangeProofDeserialization for a malformed range proof", () => {
    const mutated = ["ringCt: RangeProofDeserialization", "range-proof: FormatError"];
    expect(verdict(2, at(2), { rangeProofBytes: NO_BYTES })).toEqual(mutated);
    expect(verdict(3, at(3), { rangeProofs: [new Uint8Array(31)] })).toEqual(mutated);
  });

  test("with RangeProof for an invalid range proof", () => {
    const mutated = ["ringCt: RangeProof", "range-proof: VerificationError"];
    expect(verdict(2, at(2), { rangeProofBytes: at(1).signature.rangeProofBytes })).toEqual(mutated);
    expect(verdict(3, at(3), { rangeProofs: at(4).signature.rangeProofs })).toEqual(mutated);
    // The output claims a different token, so the proof fails under that token's generator.
    expect(verdict(3, at(3), { outputTokenIds: [0n, 1n], rangeProofs: [NO_BYTES, NO_BYTES] })).toEqual([
      "ringCt: RangeProofDeserialization",
      "range-proof: FormatError",
    ]);
  });

  test("with MissingRangeProofs and the expected and actual counts", () => {
    const { rangeProofs } = mixed.signature;
    expect(() =>
      verifyRingCt({
        blockVersion: blockVersion(3),
        prefix: mixed.prefix,
        signature: { ...mixed.signature, rangeProofs: rangeProofs.slice(1) },
      }),
    ).toThrow(expect.objectContaining({ code: "MissingRangeProofs", data: { expected: 2, found: 1 } }));
    expect(verdict(3, mixed, { rangeProofs: [...rangeProofs, NO_BYTES] })).toEqual([
      "ringCt: MissingRangeProofs",
    ]);
  });

  test("with NoCommitmentsForTokenId if no input or output uses the fee token", () => {
    const [proof] = at(3).signature.rangeProofs;
    const mutated = withPrefix(at(3), { feeTokenId: 5n });
    expect(verdict(3, mutated)).toEqual(["ringCt: MissingRangeProofs"]);
    expect(verdict(3, mutated, { rangeProofs: [proof!, NO_BYTES] })).toEqual([
      "ringCt: NoCommitmentsForTokenId",
    ]);
    // Tokens are checked in ascending order, so only an error in a lower token id takes precedence.
    const before = [NO_BYTES, proof!];
    expect(verdict(3, mutated, { rangeProofs: before })).toContain("ringCt: RangeProofDeserialization");
    const lowest = { pseudoOutputTokenIds: [9n, 9n], outputTokenIds: [9n, 9n], rangeProofs: before };
    expect(verdict(3, mutated, lowest)).toEqual(["ringCt: NoCommitmentsForTokenId"]);
  });

  test("for the lowest token id whose proof fails", () => {
    const [zero, seven] = mixed.signature.rangeProofs;
    expect(verdict(3, mixed, { rangeProofs: [seven!, NO_BYTES] })).toContain("ringCt: RangeProof");
    expect(verdict(3, mixed, { rangeProofs: [zero!, NO_BYTES] })).toContain(
      "ringCt: RangeProofDeserialization",
    );
  });

  test("with ValueNotConserved if the fee does not balance", () => {
    for (const version of VERSIONS) {
      const tx = at(version);
      expect(verdict(version, withPrefix(tx, { fee: tx.prefix.fee + 1n }))).toEqual([
        "ringCt: ValueNotConserved",
      ]);
    }
  });

  test("with RingSignature for every kind of ring signature failure", () => {
    const tx = at(3);
    const [first, second] = tx.signature.ringSignatures;
    const ringFails = (code: string): string[] => ["ringCt: RingSignature", `ring-signature: ${code}`];
    const mutatedRing = (index: number, mutate: Partial<NonNullable<typeof first>>): string[] =>
      verdict(3, tx, {
        ringSignatures: tx.signature.ringSignatures.map((s, i) => (i === index ? { ...s, ...mutate } : s)),
      });
    expect(mutatedRing(0, { responses: first!.responses.slice(2) })).toEqual(ringFails("LengthMismatch"));
    expect(mutatedRing(1, { keyImage: NO_POINT })).toEqual(ringFails("InvalidKeyImage"));
    expect(mutatedRing(1, { cZero: Scalar.ONE.toBytes() })).toEqual(ringFails("InvalidSignature"));
    expect(verdict(3, tx, { ringSignatures: [second!, first!] })).toEqual(ringFails("InvalidSignature"));
    // If two rings fail, the first is reported, even though the second fails sooner.
    const both = [
      { ...first!, cZero: IDENTITY },
      { ...second!, keyImage: NO_POINT },
    ];
    expect(verdict(3, tx, { ringSignatures: both })).toEqual(ringFails("InvalidSignature"));
    const signature = { ...tx.signature, ringSignatures: both };
    expect(() => verifyRingCt({ blockVersion: blockVersion(3), prefix: tx.prefix, signature })).toThrow(
      expect.objectContaining({ data: { ring: 0 } }),
    );
    expect(verdict(3, withPrefix(tx, { tombstoneBlock: 1n }))).toEqual(ringFails("InvalidSignature"));
    const [input, other] = tx.prefix.inputs;
    const noTarget = {
      ...input!,
      ring: replace(input!.ring, 4, { ...input!.ring[4]!, targetKey: NO_POINT }),
    };
    expect(verdict(3, withPrefix(tx, { inputs: [noTarget, other!] }))).toEqual(
      ringFails("InvalidCurvePoint"),
    );
    const empty = { ...input!, ring: [] };
    expect(verdict(3, withPrefix(tx, { inputs: [empty, other!] }))).toEqual(ringFails("LengthMismatch"));
  });

  test("with UnknownMaskedAmountVersion for a ring member or output without an amount", () => {
    const none = { ...at(3).prefix.outputs[0]!, maskedAmount: undefined };
    expect(verdict(3, withPrefix(at(3), { outputs: [none, at(3).prefix.outputs[1]!] }))).toEqual([
      "txOut: UnknownMaskedAmountVersion",
    ]);
  });
});

describe.each([0, 1, 2])("with three inputs, outputs and tokens, position %i", (i) => {
  const next = (i + 1) % 3;

  test("is rejected if it has the only invalid ring signature", () => {
    const { ringSignatures } = threeTokens().signature;
    const invalid = { ...ringSignatures[i]!, cZero: Scalar.ONE.toBytes() };
    expect(verdict(3, threeTokens(), { ringSignatures: ringSignatures.with(i, invalid) })).toEqual([
      "ringCt: RingSignature",
      "ring-signature: InvalidSignature",
    ]);
  });

  test("is rejected if it repeats the key image of a different ring signature", () => {
    const { ringSignatures } = threeTokens().signature;
    const repeated = { ...ringSignatures[i]!, keyImage: ringSignatures[next]!.keyImage.slice() };
    expect(verdict(3, threeTokens(), { ringSignatures: ringSignatures.with(i, repeated) })).toEqual([
      "ringCt: DuplicateKeyImage",
    ]);
  });

  test("is rejected if it has the only invalid range proof", () => {
    const { rangeProofs } = threeTokens().signature;
    expect(verdict(3, threeTokens(), { rangeProofs: rangeProofs.with(i, rangeProofs[next]!) })).toEqual([
      "ringCt: RangeProof",
      "range-proof: VerificationError",
    ]);
  });

  test("passes the AllRingsPresigned check if it is the only input without rules", () => {
    const others = [0, 1, 2].filter((index) => index !== i);
    expect(verdict(3, withRules(threeTokens(), ...others), { ringSignatures: [] })).toEqual([
      "ringCt: LengthMismatch",
    ]);
  });
});

describe("lenient checks", () => {
  test("the public keys of outputs and ring members do not have to be valid points", () => {
    const payment = TestPayment.make(blockVersion(3));
    const mutated = payment.withOutput(0, (output) => ({
      ...output,
      publicKey: NO_POINT,
      targetKey: NO_POINT,
    }));
    expect(verdict(3, mutated.sign())).toEqual([]);
  });

  test("rings of any size verify", () => {
    const payment = TestPayment.make(blockVersion(3));
    const index = payment.signable(0).realInputIndex;
    const cut = (size: number): TestPayment =>
      [0, 1].reduce<TestPayment>((mutated, i) => {
        const signable = mutated.signable(i);
        return mutated
          .withInput(i, (input) => ({ ...input, ring: input.ring.slice(0, size) }))
          .withRings(
            mutated.rings.map((ring, k) =>
              k === i
                ? { kind: "signable", ring: { ...signable, members: signable.members.slice(0, size) } }
                : ring,
            ),
          );
      }, payment);
    const size = Math.max(index, payment.signable(1).realInputIndex) + 1;
    expect(verdict(3, cut(size).sign())).toEqual([]);
  });

  test("before block version 2, range_proofs is not signed but must be empty", () => {
    expect(verdict(1, at(1), { rangeProofs: [NO_BYTES] })).toEqual(["ringCt: TooManyRangeProofs"]);
  });
});

test("batch verification matches individual verification", () => {
  const tx = at(3);
  const statements = [
    tx,
    mixed,
    withPrefix(tx, { fee: 1n }),
    { ...tx, signature: { ...tx.signature, rangeProofs: at(4).signature.rangeProofs } },
    { ...tx, signature: { ...tx.signature, rangeProofs: [NO_BYTES] } },
    { ...mixed, signature: { ...mixed.signature, rangeProofs: [...mixed.signature.rangeProofs].reverse() } },
    withPrefix(tx, { feeTokenId: 5n }),
    withPrefix(tx, { tombstoneBlock: 1n }),
    tx,
  ].map(({ prefix, signature }) => ({ blockVersion: blockVersion(3), prefix, signature }));
  const together = verifyRingCtBatch(statements).map(chainOf);
  const alone = statements.map((statement) => rejectionsOf(() => verifyRingCt(statement)));
  expect(together).toEqual(alone);
  expect(together.map((list) => list.length)).toEqual([0, 0, 1, 2, 2, 2, 1, 2, 0]);
  expect(verifyRingCtBatch([])).toEqual([]);
});

test("the identity is accepted as a commitment", () => {
  const identity = Point.IDENTITY.encode();
  expect(verdict(3, withCommitment(at(3), 0, identity))).toEqual([
    "ringCt: RangeProof",
    "range-proof: VerificationError",
  ]);
});

test("a signature's key images are listed in input order", () => {
  const [first, second] = mixed.signature.ringSignatures;
  expect(keyImagesOf(mixed.signature)).toEqual([first!.keyImage, second!.keyImage]);
});
