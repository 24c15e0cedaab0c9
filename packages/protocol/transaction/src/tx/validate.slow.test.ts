import { compareBytes } from "@mobilecoin-ts/crypto";
import { describe, expect, test } from "vitest";
import type { Amount } from "../tx-out/amount.ts";
import type { BlockVersion } from "../tx-out/block-version.ts";
import { blockVersion } from "../tx-out/block-version.ts";
import { DEFAULT_MINIMUM_FEE, MAX_TOMBSTONE_BLOCKS } from "../tx-out/constants.ts";
import { maskAmount } from "../tx-out/masked-amount.ts";
import type { TxOut } from "../tx-out/tx-out.ts";
import type { InputRules } from "./input-rules.ts";
import type { TxOutMembershipProof } from "./membership-proof.ts";
import { LocalRingSigner } from "./ring-signer.ts";
import { chainOf } from "./testing/rejections-of.ts";
import { TestPayment } from "./testing/test-payment.ts";
import { type Tx, txCodec, txInSignedDigest } from "./tx.ts";
import { type ValidationContext, validateTransactions } from "./validate.ts";

const V = [0, 1, 2, 3, 4].map(blockVersion);
const V3 = blockVersion(3);
const NO_RULES: InputRules = {
  requiredOutputs: [],
  maxTombstoneBlock: 0n,
  partialFillOutputs: [],
  partialFillChange: undefined,
  minPartialFillValue: 0n,
};
const mob = (value: bigint) => ({ value, tokenId: 0n });

const payments: TestPayment[] = [];
const txs: Tx[] = [];

function at(version: number): TestPayment {
  payments[version] ??= TestPayment.make(blockVersion(version));
  return payments[version];
}

function signed(version: number): Tx {
  txs[version] ??= at(version).sign();
  return txs[version];
}

const code = (name: string): string[] => [`validation: ${name}`];

/** Validates a modified prefix without signing it again, to test the rules that precede the signature check. */
function unsigned(mutated: TestPayment, changes: Partial<ValidationContext> = {}): string[] {
  const { signature } = signed(mutated.blockVersion);
  return mutated.rejections(changes, { prefix: mutated.prefix, signature, feeMapDigest: new Uint8Array(0) });
}

function withRing(
  of: TestPayment,
  index: number,
  mutate: (ring: readonly TxOut[]) => readonly TxOut[],
): TestPayment {
  return of.withInput(index, (input) => ({ ...input, ring: mutate(input.ring) }));
}

function withProof(
  of: TestPayment,
  mutate: (proof: TxOutMembershipProof) => TxOutMembershipProof,
  position = 4,
  inputIndex = 0,
): TestPayment {
  return of.withInput(inputIndex, (input) => ({
    ...input,
    proofs: input.proofs.map((proof, i) => (i === position ? mutate(proof) : proof)),
  }));
}

const swapWithNext = <T>(list: readonly T[], i: number): T[] => list.toSpliced(i, 2, list[i + 1]!, list[i]!);
const swapFirstTwo = <T>(list: readonly T[]): T[] => swapWithNext(list, 0);

const withWrongSibling = (proof: TxOutMembershipProof): TxOutMembershipProof => ({
  ...proof,
  elements: proof.elements.with(1, { ...proof.elements[1]!, hash: new Uint8Array(32) }),
});

const withTokenId = (of: TestPayment, length: number, index = 0): TestPayment =>
  of.withOutput(index, (output) => ({
    ...output,
    maskedAmount: { ...output.maskedAmount!, maskedTokenId: new Uint8Array(length) },
  }));

describe("a payment is valid", () => {
  test.each(V)("at block version %i, including after encoding and decoding", (version) => {
    expect(at(version).rejections({}, signed(version))).toEqual([]);
    expect(at(version).rejections({}, txCodec.decode(txCodec.encode(signed(version))))).toEqual([]);
    expect(at(version).rejections({}, txCodec.decode(txCodec.encode(signed(version), "wire")))).toEqual([]);
  });

  test("with 16 inputs and 16 outputs", () => {
    const many = TestPayment.make(V3, {
      inputs: Array.from({ length: 16 }, () => mob(100_000_000n)),
      outputs: Array.from({ length: 16 }, () => mob(75_000_000n)),
      decoys: 160,
    });
    expect(many.rejections()).toEqual([]);
  });

  test("with several tokens, from block version 3", () => {
    const tokens = {
      inputs: [mob(900_000_000n), { value: 5n, tokenId: 7n }],
      outputs: [mob(500_000_000n), { value: 5n, tokenId: 7n }],
    };
    expect(TestPayment.make(V3, tokens).rejections()).toEqual([]);
    expect(() => TestPayment.make(blockVersion(2), tokens).sign()).toThrow();
  });

  test("with a fee in another token, from block version 2", () => {
    const fee = { value: 100n, tokenId: 7n };
    const options = { inputs: [{ value: 500n, tokenId: 7n }], outputs: [{ value: 400n, tokenId: 7n }], fee };
    for (const version of [2, 3, 4]) {
      const payment = TestPayment.make(blockVersion(version), options);
      expect(payment.rejections({ minimumFee: 100n })).toEqual([]);
    }
  });
});

describe("before the signature check, a transaction is rejected", () => {
  test("at an unknown block version", () => {
    const unknown = 5 as BlockVersion;
    expect(at(4).rejections({ blockVersion: unknown }, signed(4))).toEqual(code("Ledger"));
  });

  test("for zero or too many inputs, then for zero or too many outputs", () => {
    const { inputs, outputs } = at(3).prefix;
    const times = <T>(count: number, value: T): T[] => Array.from({ length: count }, () => value);
    expect(unsigned(at(3).with({ inputs: [], outputs: [] }))).toEqual(code("NoInputs"));
    expect(unsigned(at(3).with({ inputs: times(17, inputs[0]!), outputs: [] }))).toEqual(
      code("TooManyInputs"),
    );
    expect(unsigned(at(3).with({ inputs: times(16, inputs[0]!), outputs: [] }))).toEqual(code("NoOutputs"));
    expect(unsigned(at(3).with({ inputs: times(16, inputs[0]!), outputs: times(17, outputs[0]!) }))).toEqual(
      code("TooManyOutputs"),
    );
  });

  test("if a ring does not have 11 members", () => {
    const larger = withRing(at(3), 1, (ring) => [...ring, ring[0]!]);
    expect(unsigned(larger)).toEqual(code("ExcessiveRingSize"));
    expect(unsigned(withRing(at(3), 1, (ring) => ring.slice(1)))).toEqual(code("InsufficientRingSize"));
    expect(unsigned(withRing(at(3), 1, () => []))).toEqual(code("InsufficientRingSize"));
  });

  test("for a duplicate ring member, within an input or across inputs", () => {
    const [first] = at(3).prefix.inputs;
    expect(unsigned(withRing(at(3), 0, ([a, , ...rest]) => [a!, a!, ...rest]))).toEqual(
      code("DuplicateRingElements"),
    );
    const shared = withRing(at(3), 1, (ring) => [...ring.slice(0, 10), first!.ring[5]!]);
    expect(unsigned(shared)).toEqual(code("DuplicateRingElements"));
    // Duplicates must match byte for byte. With one hint byte changed, this is a distinct output that is only out of
    // order.
    const near = (output: TxOut): TxOut => ({ ...output, eFogHint: new Uint8Array(84) });
    expect(unsigned(withRing(at(3), 0, ([a, , ...rest]) => [a!, near(a!), ...rest]))).toEqual(
      code("UnsortedRingElements"),
    );
    // An input with rules is checked only against its own ring, at every block version.
    for (const version of V) {
      const payment = at(version);
      const { ring } = payment.prefix.inputs[0]!;
      const both = payment
        .withInput(0, (input) => ({ ...input, inputRules: NO_RULES }))
        .withInput(1, (input) => ({ ...input, ring }));
      expect(unsigned(both)).toEqual(code("UnsortedInputs"));
      const twice = withRing(both, 0, ([a, , ...rest]) => [a!, a!, ...rest]);
      expect(unsigned(twice)).toEqual(code("DuplicateRingElements"));
    }
  });

  test("for unsorted rings, then for unsorted inputs", () => {
    const inputs = swapFirstTwo(at(3).prefix.inputs);
    expect(unsigned(at(3).with({ inputs }))).toEqual(code("UnsortedInputs"));
    const both = withRing(at(3).with({ inputs }), 1, swapFirstTwo);
    expect(unsigned(both)).toEqual(code("UnsortedRingElements"));
  });

  test("if the number of proofs differs from the number of ring members", () => {
    const mutated = at(3).withInput(1, (input) => ({ ...input, proofs: input.proofs.slice(1) }));
    expect(unsigned(mutated)).toEqual(code("MissingTxOutMembershipProof"));
    expect(unsigned(mutated, { rootProofs: [] })).toEqual(code("MissingTxOutMembershipProof"));
    const more = at(3).withInput(1, (input) => ({ ...input, proofs: [...input.proofs, input.proofs[0]!] }));
    expect(unsigned(more)).toEqual(code("MissingTxOutMembershipProof"));
  });

  test("if the number of root proofs differs from the number of ring members", () => {
    const { rootProofs } = at(3).context();
    expect(unsigned(at(3), { rootProofs: rootProofs.slice(1) })).toEqual(code("InvalidLedgerContext"));
    expect(unsigned(at(3), { rootProofs: [...rootProofs, rootProofs[0]!] })).toEqual(
      code("InvalidLedgerContext"),
    );
  });

  test("for malformed root proofs, with all ranges checked first", () => {
    const rootProofs = [...at(3).context().rootProofs];
    const [leaf, ...siblings] = rootProofs[21]!.elements;
    const unordered = { ...rootProofs[21]!, elements: [leaf!, { ...leaf!, range: { from: 1n, to: 0n } }] };
    const noLeaf = { ...rootProofs[0]!, elements: siblings };
    const tooHigh = { ...rootProofs[0]!, index: 1n << 63n };
    expect(unsigned(at(3), { rootProofs: [noLeaf, ...rootProofs.slice(1, 21), unordered] })).toEqual([
      ...code("MembershipProofValidationError"),
      "membership: RangeError",
    ]);
    expect(unsigned(at(3), { rootProofs: [noLeaf, ...rootProofs.slice(1)] })).toEqual([
      ...code("InvalidLedgerContext"),
      "membership: MissingLeafHash",
    ]);
    expect(unsigned(at(3), { rootProofs: [tooHigh, ...rootProofs.slice(1)] })).toEqual([
      ...code("InvalidLedgerContext"),
      "membership: NumericLimitsExceeded",
    ]);
    // Members are checked in order, so a bad proof for the first is reported before a bad root proof for the second.
    const wrongFirst = withProof(at(3), (proof) => ({ ...proof, elements: [] }), 0);
    expect(unsigned(wrongFirst, { rootProofs: [rootProofs[0]!, noLeaf, ...rootProofs.slice(2)] })).toEqual([
      ...code("MembershipProofValidationError"),
      "membership: MissingLeafHash",
    ]);
  });

  test("for membership proofs that are malformed or prove a different output", () => {
    for (const [mutate, reason] of [
      [(proof: TxOutMembershipProof) => ({ ...proof, highestIndex: 0n }), "HighestIndexMismatch"],
      [(proof: TxOutMembershipProof) => ({ ...proof, elements: [] }), "MissingLeafHash"],
      [
        (proof: TxOutMembershipProof) => ({
          ...proof,
          elements: proof.elements.map((element) => ({ ...element, hash: new Uint8Array(32) })),
        }),
        "IncorrectLeafHash",
      ],
      [
        (proof: TxOutMembershipProof) => ({ ...proof, elements: proof.elements.toSpliced(1, 1) }),
        "UnexpectedMembershipElement",
      ],
      [
        (proof: TxOutMembershipProof) => ({ ...proof, elements: proof.elements.slice(0, 1) }),
        "RootNotCoveringZero",
      ],
    ] as const) {
      const rootProofs = at(3).context().rootProofs;
      expect(unsigned(withProof(at(3), mutate), { rootProofs })).toEqual([
        ...code("MembershipProofValidationError"),
        `membership: ${reason}`,
      ]);
    }
    // An output that is not in the ledger at all.
    const stranger = withRing(at(3), 0, (ring) =>
      ring.map((out, i) => (i === 4 ? { ...out, eMemo: new Uint8Array(66) } : out)),
    );
    expect(unsigned(stranger)).toEqual([
      ...code("MembershipProofValidationError"),
      "membership: IncorrectLeafHash",
    ]);
  });

  test("for a ring member with an unknown masked amount version, even if it is in the ledger", () => {
    const payment = TestPayment.make(V3);
    const { txOuts } = payment.world.ledger;
    const at = Number(payment.prefix.inputs[1]!.proofs[2]!.index);
    txOuts[at] = { ...txOuts[at]!, maskedAmount: undefined };
    expect(unsigned(payment.withFreshProofs())).toEqual(code("UnknownMaskedAmountVersion"));
  });
});

describe("a transaction is rejected", () => {
  test("for an invalid signature, with the underlying cause", () => {
    expect(unsigned(at(3).with({ tombstoneBlock: 120n }), { minimumFee: 1n << 40n })).toEqual([
      ...code("InvalidTransactionSignature"),
      "ringCt: RingSignature",
      "ring-signature: InvalidSignature",
    ]);
    const mutated = unsigned(at(3).with({ fee: 1n }), { minimumFee: 1n << 40n });
    expect(mutated).toEqual([...code("InvalidTransactionSignature"), "ringCt: ValueNotConserved"]);
  });

  test("for duplicate key images, which the signature check reports", () => {
    const { ringSignatures } = signed(3).signature;
    const signature = { ...signed(3).signature, ringSignatures: [ringSignatures[0]!, ringSignatures[0]!] };
    expect(at(3).rejections({}, { ...signed(3), signature })).toEqual([
      ...code("InvalidTransactionSignature"),
      "ringCt: DuplicateKeyImage",
    ]);
  });

  test("if all inputs are presigned", () => {
    const mutated = at(3)
      .withInput(0, (input) => ({ ...input, inputRules: NO_RULES }))
      .withInput(1, (input) => ({ ...input, inputRules: NO_RULES }));
    expect(unsigned(mutated)).toEqual([...code("InvalidTransactionSignature"), "ringCt: AllRingsPresigned"]);
  });

  test("for a fee below the minimum", () => {
    const { fee } = at(3).prefix;
    expect(at(3).rejections({ minimumFee: fee }, signed(3))).toEqual([]);
    expect(at(3).rejections({ minimumFee: fee + 1n }, signed(3))).toEqual(code("TxFeeError"));
  });

  test("for two outputs with the same public key, before their order is checked", () => {
    const { publicKey } = at(3).prefix.outputs[0]!;
    const mutated = at(3).withOutput(1, (output) => ({ ...output, publicKey }));
    expect(mutated.rejections({ blockIndex: 1n << 40n })).toEqual(code("DuplicateOutputPublicKey"));
    for (const version of [0, 2]) {
      const old = at(version);
      const key = old.prefix.outputs[0]!.publicKey;
      expect(old.withOutput(1, (output) => ({ ...output, publicKey: key })).rejections()).toEqual(
        code("DuplicateOutputPublicKey"),
      );
    }
  });

  test("for a tombstone block that has been reached or is too far ahead", () => {
    const { tombstoneBlock } = at(3).prefix;
    const verdict = (blockIndex: bigint): string[] => at(3).rejections({ blockIndex }, signed(3));
    expect(verdict(tombstoneBlock - 1n)).toEqual([]);
    expect(verdict(tombstoneBlock)).toEqual(code("TombstoneBlockExceeded"));
    const far = at(3).with({ tombstoneBlock: tombstoneBlock + MAX_TOMBSTONE_BLOCKS });
    const farTx = far.sign();
    expect(far.rejections({ blockIndex: tombstoneBlock }, farTx)).toEqual([]);
    expect(far.rejections({ blockIndex: tombstoneBlock - 1n }, farTx)).toEqual(code("TombstoneBlockTooFar"));
    const never = at(3).with({ tombstoneBlock: (1n << 64n) - 1n });
    expect(never.rejections()).toEqual(code("TombstoneBlockTooFar"));
  });

  test("if memos are missing from block version 1 onward, or present earlier", () => {
    for (const version of [1, 2, 3, 4]) {
      const mutated = at(version).withOutput(1, (output) => ({ ...output, eMemo: undefined }));
      expect(mutated.rejections()).toEqual(code("MissingMemo"));
    }
    const memo = at(0).withOutput(0, (output) => ({ ...output, eMemo: new Uint8Array(66) }));
    expect(memo.rejections()).toEqual(code("MemosNotAllowed"));
  });

  test("if masked token ids are missing from block version 2 onward, or present earlier", () => {
    for (const version of [2, 3, 4]) {
      expect(withTokenId(at(version), 0).rejections()).toEqual(code("MissingMaskedTokenId"));
      expect(withTokenId(at(version), 7).rejections()).toEqual(code("MissingMaskedTokenId"));
    }
    for (const version of [0, 1]) {
      expect(withTokenId(at(version), 8).rejections()).toEqual(code("MaskedTokenIdNotAllowed"));
    }
    // Outputs are checked in order, so an error in the first is reported before an error in the second.
    const both = withTokenId(at(3), 0).withOutput(1, (output) => ({ ...output, eMemo: undefined }));
    expect(both.rejections()).toEqual(code("MissingMaskedTokenId"));
    const same = withTokenId(at(3), 0, 1).withOutput(1, (output) => ({ ...output, eMemo: undefined }));
    expect(same.rejections()).toEqual(code("MissingMemo"));
  });

  test("for unsorted outputs, from block version 3", () => {
    for (const version of V) {
      const mutated = at(version).withOutputs(swapFirstTwo(at(version).outputs));
      expect(mutated.rejections()).toEqual(version >= 3 ? code("UnsortedOutputs") : []);
    }
  });

  test("for input rules before block version 3, and for violated rules afterwards", () => {
    const withRules = at(3).withRules(0, NO_RULES);
    expect(withRules.rejections()).toEqual([]);
    const mutated = at(3).withRules(1, { ...NO_RULES, maxTombstoneBlock: 1n });
    expect(mutated.rejections()).toEqual([...code("InputRule"), "inputRule: MaxTombstoneBlockExceeded"]);
    const both = at(3).withOutput(1, (output) => ({ ...output, eMemo: undefined }));
    expect(both.withRules(1, { ...NO_RULES, maxTombstoneBlock: 1n }).rejections()).toEqual(
      code("MissingMemo"),
    );
    for (const version of [0, 1, 2]) {
      // The builder would never sign such a transaction, but its signature would be valid.
      const early = at(version).withInput(1, (input) => ({ ...input, inputRules: NO_RULES }));
      const local = new LocalRingSigner(early.account);
      const tx = early.sign({
        sign(message, ring, ...rest) {
          const digest = txInSignedDigest(early.prefix.inputs[1]!)!;
          return local.sign(ring === early.signable(1) ? digest : message, ring, ...rest);
        },
      });
      expect(early.rejections({}, tx)).toEqual(code("InputRulesNotAllowed"));
    }
  });
});

describe("with three inputs and three outputs, a transaction is rejected", () => {
  const cache: TestPayment[] = [];
  const three = (version = 3): TestPayment =>
    (cache[version] ??= TestPayment.make(blockVersion(version), {
      inputs: Array<Amount>(3).fill(mob(DEFAULT_MINIMUM_FEE)),
      outputs: [mob(0n), mob(DEFAULT_MINIMUM_FEE), mob(DEFAULT_MINIMUM_FEE)],
    }));

  describe.each([0, 1, 2])("if the only defect is at position %i", (i) => {
    const next = (i + 1) % 3;
    const ring = (mutate: (ring: readonly TxOut[]) => readonly TxOut[]) => withRing(three(), i, mutate);
    const output = (version: number, changes: Partial<TxOut>) =>
      three(version).withOutput(i, (old) => ({ ...old, ...changes }));

    test.each<[string, () => TestPayment, string]>([
      ["a ring of 12", () => ring((old) => [...old, old[0]!]), "ExcessiveRingSize"],
      ["a ring of 10", () => ring((old) => old.slice(1)), "InsufficientRingSize"],
      [
        "a member of another ring",
        () => ring((old) => old.with(10, three().prefix.inputs[next]!.ring[0]!)),
        "DuplicateRingElements",
      ],
      [
        "a repeated member in an input with rules",
        () => {
          const { inputs } = ring((old) => old.with(10, old[0]!)).prefix;
          return three().with({ inputs: inputs.map((input) => ({ ...input, inputRules: NO_RULES })) });
        },
        "DuplicateRingElements",
      ],
      ["a ring that starts unsorted", () => ring(swapFirstTwo), "UnsortedRingElements"],
      ["a ring that ends unsorted", () => ring((old) => swapWithNext(old, 9)), "UnsortedRingElements"],
      [
        "a missing proof",
        () => three().withInput(i, (input) => ({ ...input, proofs: input.proofs.slice(0, -1) })),
        "MissingTxOutMembershipProof",
      ],
      [
        "a first proof with a different root",
        () => withProof(three(), withWrongSibling, 0, i),
        "InvalidTxOutMembershipProof",
      ],
      [
        "a last proof with a different root",
        () => withProof(three(), withWrongSibling, 10, i),
        "InvalidTxOutMembershipProof",
      ],
      [
        "an output without an amount",
        () => output(3, { maskedAmount: undefined }),
        "UnknownMaskedAmountVersion",
      ],
    ])("before the signature check: %s", (_, create, expected) => {
      expect(unsigned(create())).toEqual(code(expected));
    });

    test.each<[string, () => TestPayment, string]>([
      [
        "the public key of another output",
        () => output(2, { publicKey: three(2).prefix.outputs[next]!.publicKey }),
        "DuplicateOutputPublicKey",
      ],
      ["a missing memo", () => output(1, { eMemo: undefined }), "MissingMemo"],
      ["a memo at block version 0", () => output(0, { eMemo: new Uint8Array(66) }), "MemosNotAllowed"],
      ["a missing token id", () => withTokenId(three(2), 0, i), "MissingMaskedTokenId"],
      ["a token id at block version 1", () => withTokenId(three(1), 8, i), "MaskedTokenIdNotAllowed"],
      [
        "violated rules, next to an input with satisfied rules",
        () =>
          three()
            .withRules(next, NO_RULES)
            .withRules(i, { ...NO_RULES, maxTombstoneBlock: 1n }),
        "InputRule",
      ],
    ])("after the signature check: %s", (_, create, expected) => {
      expect(create().rejections().slice(0, 1)).toEqual(code(expected));
    });
  });

  test.each([0, 1])("if only position %i and the next one are out of order", (i) => {
    const inputs = swapWithNext(three().prefix.inputs, i);
    expect(unsigned(three().with({ inputs }))).toEqual(code("UnsortedInputs"));
    const outputs = swapWithNext(three().outputs, i);
    expect(three().withOutputs(outputs).rejections()).toEqual(code("UnsortedOutputs"));
  });
});

describe("validation is as lenient as the network", () => {
  test("the masked amount version is not checked", () => {
    const remask = (of: TestPayment, version: 1 | 2, maskedTokenId?: Uint8Array): TestPayment =>
      of.withOutput(0, (output) => {
        const { sharedSecret, secret } = of.outputs[0]!;
        const { maskedAmount } = maskAmount(version, secret.amount, sharedSecret);
        return {
          ...output,
          maskedAmount: {
            ...maskedAmount,
            // Only the recipient needs to unmask the amount. The commitment still matches the proof.
            commitment: output.maskedAmount!.commitment,
            maskedTokenId: maskedTokenId ?? maskedAmount.maskedTokenId,
          },
        };
      });
    expect(remask(at(3), 1).rejections()).toEqual([]);
    expect(remask(at(2), 2).rejections()).toEqual([]);
    for (const version of [0, 1]) expect(remask(at(version), 2, new Uint8Array(0)).rejections()).toEqual([]);
  });

  test("memos, hints, output keys and the fee map digest are not checked", () => {
    const nonsense = at(3).withOutput(1, (output) => ({
      ...output,
      eMemo: new Uint8Array(66),
      eFogHint: new Uint8Array(84),
      targetKey: new Uint8Array(32).fill(255),
      publicKey: new Uint8Array(32).fill(255),
    }));
    expect(nonsense.rejections()).toEqual([]);
    expect(at(3).rejections({}, { ...signed(3), feeMapDigest: Uint8Array.of(1, 2, 3) })).toEqual([]);
  });

  test("key images need not be in order, and values may be zero", () => {
    const zero = TestPayment.make(V3, {
      inputs: [mob(400_000_000n), mob(0n), mob(0n)],
      outputs: [mob(0n)],
    });
    const tx = zero.sign();
    expect(zero.rejections({}, tx)).toEqual([]);
    const keyImages = tx.signature.ringSignatures.map(({ keyImage }) => keyImage);
    const other = TestPayment.make(V3, {
      inputs: [mob(400_000_000n), mob(0n)],
      outputs: [mob(0n)],
      seed: "z",
    }).sign();
    const more = other.signature.ringSignatures.map(({ keyImage }) => keyImage);
    const ascending = (keys: Uint8Array[]): boolean =>
      keys.every((key, i) => i === 0 || compareBytes(keys[i - 1]!, key) < 0);
    expect(ascending(keyImages) && ascending(more)).toBe(false);
  });

  test("the maximum tombstone block in input rules is not checked against the ledger", () => {
    const withRules = at(3).withRules(0, { ...NO_RULES, maxTombstoneBlock: (1n << 64n) - 1n });
    expect(withRules.rejections()).toEqual([]);
  });

  test("a presigned input does not sign its proofs, so they can be replaced", () => {
    const withRules = at(3).withRules(0, NO_RULES);
    withRules.world.fund(withRules.account, mob(1n));
    expect(withRules.withFreshProofs().rejections()).toEqual([]);
  });
});

test("batch validation matches individual validation", () => {
  const [payment, tx] = [at(3), signed(3)];
  const mutatedRange = {
    ...tx,
    signature: { ...tx.signature, rangeProofs: signed(4).signature.rangeProofs },
  };
  const cases: { tx: Tx; context: ValidationContext }[] = [
    { tx, context: payment.context() },
    { tx: mutatedRange, context: payment.context() },
    { tx, context: payment.context({ minimumFee: 1n << 40n }) },
    { tx: signed(2), context: at(2).context() },
    { tx: { ...tx, prefix: { ...tx.prefix, inputs: [] } }, context: payment.context() },
    { tx: { ...tx, prefix: { ...tx.prefix, fee: 1n } }, context: payment.context() },
    { tx: signed(0), context: at(0).context() },
    { tx: signed(0), context: at(0).context({ blockVersion: blockVersion(2) }) },
    { tx, context: payment.context({ rootProofs: [] }) },
  ];
  const together = validateTransactions(cases).map(chainOf);
  const alone = cases.map(({ tx: one, context }) => payment.rejections(context, one));
  expect(together).toEqual(alone);
  expect(together.map(([first]) => first)).toEqual([
    undefined,
    "validation: InvalidTransactionSignature",
    "validation: TxFeeError",
    undefined,
    "validation: NoInputs",
    "validation: InvalidTransactionSignature",
    undefined,
    "validation: InvalidTransactionSignature",
    "validation: InvalidLedgerContext",
  ]);
});

test("a duplicate ring member is found behind a different output with the same public key", () => {
  const first = at(3).prefix.inputs[0]!.ring[0]!;
  const twin = { ...first, targetKey: first.publicKey };
  const payment = withRing(at(3), 1, (ring) => [twin, twin, ...ring.slice(2)]);
  expect(unsigned(payment)).toEqual(code("DuplicateRingElements"));
});
