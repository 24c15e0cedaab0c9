import { bytesToHex, concat, u64le } from "@mobilecoin-ts/crypto";
import { ORDER, Scalar } from "@mobilecoin-ts/curve";
import { WireError } from "@mobilecoin-ts/wire";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { type BlockVersion, blockVersion } from "../tx-out/block-version.ts";
import { txOutCodec } from "../tx-out/tx-out.ts";
import type { InputRules } from "./input-rules.ts";
import { chainOf } from "./testing/rejections-of.ts";
import { TestPayment } from "./testing/test-payment.ts";
import { type Tx, type TxIn, txCodec, txHash, txInCodec } from "./tx.ts";
import { type ValidationCandidate, type ValidationContext, validateTransactions } from "./validate.ts";

const V = [0, 1, 2, 3, 4].map(blockVersion);
const NO_RULES: InputRules = {
  requiredOutputs: [],
  maxTombstoneBlock: 0n,
  partialFillOutputs: [],
  partialFillChange: undefined,
  minPartialFillValue: 0n,
};

interface Made {
  readonly payment: TestPayment;
  readonly tx: Tx;
  readonly context: ValidationContext;
}

const created: Made[] = [];

function at(version: number): Made {
  if (created[version] === undefined) {
    const payment = TestPayment.make(blockVersion(version), { seed: "properties" });
    created[version] = { payment, tx: payment.sign(), context: payment.context() };
  }
  return created[version];
}

/** Validates the candidates as a batch and returns the result for each. */
function verdicts(candidates: readonly ValidationCandidate[]): string[][] {
  return validateTransactions(candidates, at(3).payment.world.random).map(chainOf);
}

const verdict = (tx: Tx, context: ValidationContext): string[] => verdicts([{ tx, context }])[0]!;

/** A way to break one rule of 02 section 2.15. */
interface Mutation {
  readonly code: string;
  readonly payment?: (of: TestPayment) => TestPayment;
  readonly context?: (of: ValidationContext) => ValidationContext;
  /**
   * Whether the rule is checked no later than the signature, so that the unmodified payment's signature can be reused.
   */
  readonly early?: true;
}

const mutateInput =
  (index: number, mutate: (input: TxIn) => TxIn) =>
  (of: TestPayment): TestPayment =>
    of.withInput(index, mutate);

/** One mutation per rule, in table order. Each may also break later rules, but never an earlier one. */
const MUTATIONS: readonly Mutation[] = [
  { code: "Ledger", early: true, context: (of) => ({ ...of, blockVersion: 5 as BlockVersion }) },
  {
    code: "TooManyInputs",
    early: true,
    payment: (of) => of.with({ inputs: [...of.prefix.inputs, ...Array(15).fill(of.prefix.inputs[1]!)] }),
  },
  { code: "NoOutputs", early: true, payment: (of) => of.with({ outputs: [] }) },
  {
    code: "InsufficientRingSize",
    early: true,
    payment: mutateInput(1, (input) => ({ ...input, ring: input.ring.slice(0, 10) })),
  },
  {
    code: "DuplicateRingElements",
    early: true,
    payment: mutateInput(0, (input) => ({ ...input, ring: input.ring.toSpliced(10, 1, input.ring[9]!) })),
  },
  {
    code: "UnsortedRingElements",
    early: true,
    payment: mutateInput(0, (input) => ({
      ...input,
      ring: input.ring.toSpliced(5, 2, input.ring[6]!, input.ring[5]!),
    })),
  },
  {
    code: "UnsortedInputs",
    early: true,
    payment: (of) => of.with({ inputs: of.prefix.inputs.toReversed() }),
  },
  {
    code: "MissingTxOutMembershipProof",
    early: true,
    payment: mutateInput(1, (input) => ({ ...input, proofs: input.proofs.slice(1) })),
  },
  {
    code: "InvalidLedgerContext",
    early: true,
    context: (of) => ({ ...of, rootProofs: of.rootProofs.slice(1) }),
  },
  {
    code: "MembershipProofValidationError",
    early: true,
    context: (of) => ({
      ...of,
      rootProofs: of.rootProofs.map((proof, i) =>
        i < 21 ? proof : { ...proof, elements: [{ range: { from: 1n, to: 0n }, hash: new Uint8Array(32) }] },
      ),
    }),
  },
  {
    code: "InvalidTxOutMembershipProof",
    early: true,
    payment: mutateInput(0, (input) => {
      const [proof] = input.proofs;
      const elements = proof!.elements.map((element, i) =>
        i === 1 ? { ...element, hash: new Uint8Array(32) } : element,
      );
      return { ...input, proofs: input.proofs.toSpliced(0, 1, { ...proof!, elements }) };
    }),
  },
  {
    code: "UnknownMaskedAmountVersion",
    early: true,
    payment: (of) => of.withOutput(1, (output) => ({ ...output, maskedAmount: undefined })),
  },
  {
    code: "InvalidTransactionSignature",
    early: true,
    payment: (of) => of.with({ fee: of.prefix.fee + 1n }),
  },
  { code: "TxFeeError", context: (of) => ({ ...of, minimumFee: 1n << 60n }) },
  {
    code: "DuplicateOutputPublicKey",
    payment: (of) =>
      of.withOutput(1, (output) => ({ ...output, publicKey: of.prefix.outputs[0]!.publicKey })),
  },
  { code: "TombstoneBlockExceeded", context: (of) => ({ ...of, blockIndex: 1n << 60n }) },
  {
    code: "MissingMemo",
    payment: (of) => of.withOutput(0, (output) => ({ ...output, eMemo: undefined })),
  },
  {
    code: "MissingMaskedTokenId",
    payment: (of) =>
      of.withOutput(0, (output) => ({
        ...output,
        maskedAmount: { ...output.maskedAmount!, maskedTokenId: new Uint8Array(0) },
      })),
  },
  { code: "UnsortedOutputs", payment: (of) => of.withOutputs(of.outputs.toReversed()) },
  { code: "InputRule", payment: (of) => of.withRules(1, { ...NO_RULES, maxTombstoneBlock: 1n }) },
];

describe("if two rules are broken, the earlier one is reported:", () => {
  /** Returns the validation result for a block version 3 payment with all these mutations, applied last to first. */
  function mutated(mutations: readonly Mutation[]): string[] {
    const { payment, tx, context } = at(3);
    const result = mutations.reduceRight((of, mutate) => mutate.payment?.(of) ?? of, payment);
    const early = mutations.some((mutate) => mutate.early);
    const mutatedTx = early ? { ...tx, prefix: result.prefix } : result.sign();
    return verdict(
      mutatedTx,
      mutations.reduceRight((of, mutate) => mutate.context?.(of) ?? of, context),
    );
  }

  test.each(MUTATIONS.map((mutate, i) => [mutate.code, mutate, MUTATIONS.slice(i + 1)] as const))(
    "%s",
    (_, mutate, later) => {
      const expected = `validation: ${mutate.code}`;
      expect(mutated([mutate])[0]).toBe(expected);
      for (const other of later)
        expect([other.code, mutated([mutate, other])[0]]).toEqual([other.code, expected]);
    },
  );
});

describe("tampering", () => {
  test("with any byte of a transaction has no effect, fails to decode or is rejected", async () => {
    const place = fc.record({
      version: fc.constantFrom(...V),
      // The signature is at the end. Most of the other bytes are rings and proofs, which are checked first.
      fromEnd: fc.oneof(fc.nat(), fc.nat({ max: 2400 })),
      mask: fc.integer({ min: 1, max: 255 }),
    });
    let rejectedCount = 0;
    await fc.assert(
      fc.property(place, ({ version, fromEnd, mask }) => {
        const { tx, context } = at(version);
        const bytes = txCodec.encode(tx);
        const position = bytes.length - 1 - (fromEnd % bytes.length);
        bytes[position] = bytes[position]! ^ mask;
        let tampered: Tx;
        try {
          tampered = txCodec.decode(bytes);
        } catch (error) {
          expect(error).toBeInstanceOf(WireError);
          return;
        }
        // An unknown tag replaced a field that held its default value.
        if (bytesToHex(txHash(tampered)) === bytesToHex(txHash(tx))) return;
        expect(verdict(tampered, context)).not.toEqual([]);
        rejectedCount += 1;
      }),
      { numRuns: 80 },
    );
    expect(rejectedCount).toBeGreaterThan(40);
  });

  test("with a field that a presigned input does not sign is caught by the other inputs' signatures", () => {
    const { payment, context } = at(3);
    const withRules = payment.withRules(0, NO_RULES);
    const tx = withRules.sign();
    expect(verdict(tx, context)).toEqual([]);
    const later = { ...tx, prefix: { ...tx.prefix, tombstoneBlock: tx.prefix.tombstoneBlock + 1n } };
    expect(verdict(later, context)).toContain("ring-signature: InvalidSignature");
  });
});

describe("received bytes", () => {
  test("with unreduced scalars decode to the same valid transaction", () => {
    for (const version of V) {
      const { tx, context } = at(version);
      const unreduced = (scalar: Uint8Array): Uint8Array => {
        let rest = Scalar.fromBytes(scalar).toBigInt() + ORDER;
        return Uint8Array.from({ length: 32 }, () => {
          const byte = Number(rest & 0xffn);
          rest >>= 8n;
          return byte;
        });
      };
      const ringSignatures = tx.signature.ringSignatures.map(({ cZero, responses, keyImage }) => ({
        cZero: unreduced(cZero),
        responses: responses.map(unreduced),
        keyImage,
      }));
      const bytes = txCodec.encode({ ...tx, signature: { ...tx.signature, ringSignatures } });
      expect(bytesToHex(bytes)).not.toBe(bytesToHex(txCodec.encode(tx)));
      const received = txCodec.decode(bytes);
      expect(received).toEqual(tx);
      expect(bytesToHex(txHash(received))).toBe(bytesToHex(txHash(tx)));
      expect(verdict(received, context)).toEqual([]);
    }
  });

  test("with an empty memo message have a memo", () => {
    const { payment, context } = at(3);
    const withEmptyMemo = payment.withOutput(0, (output) =>
      txOutCodec.decode(concat(txOutCodec.encode({ ...output, eMemo: undefined }), Uint8Array.of(0x2a, 0))),
    );
    expect(verdict(withEmptyMemo.sign(), context)).toEqual([]);
  });

  test("with an empty rules message have rules", () => {
    for (const version of V) {
      const { tx, context } = at(version);
      const inputs = tx.prefix.inputs.map((input) =>
        txInCodec.decode(concat(txInCodec.encode(input), Uint8Array.of(0x1a, 0))),
      );
      expect(inputs.map(({ inputRules }) => inputRules)).toEqual([NO_RULES, NO_RULES]);
      expect(verdict({ ...tx, prefix: { ...tx.prefix, inputs } }, context)).toEqual([
        "validation: InvalidTransactionSignature",
        "ringCt: AllRingsPresigned",
      ]);
    }
  });

  test("with a version 1 amount instead of version 2 still have an amount", () => {
    const { payment, context } = at(3);
    const older = payment.withOutput(0, (output) => {
      const maskedAmount = { ...output.maskedAmount!, version: 1 as const, maskedTokenId: u64le(99n) };
      return txOutCodec.decode(txOutCodec.encode({ ...output, maskedAmount }));
    });
    expect(older.prefix.outputs[0]?.maskedAmount?.version).toBe(1);
    expect(verdict(older.sign(), context)).toEqual([]);
  });
});

test("a batch of valid and invalid transactions matches individual validation, in any order and with repeats", async () => {
  const { payment, tx, context } = at(3);
  const withSignature = (changes: Partial<Tx["signature"]>): Tx => ({
    ...tx,
    signature: { ...tx.signature, ...changes },
  });
  const candidates: ValidationCandidate[] = [
    ...V.map((version) => at(version)),
    { tx: at(2).tx, context },
    { tx: withSignature({ rangeProofs: at(4).tx.signature.rangeProofs }), context },
    { tx: withSignature({ rangeProofs: [new Uint8Array(31)] }), context },
    { tx: withSignature({ ringSignatures: tx.signature.ringSignatures.toReversed() }), context },
    { tx: { ...tx, prefix: { ...tx.prefix, fee: 1n } }, context },
    { tx: { ...tx, prefix: { ...tx.prefix, outputs: [] } }, context },
    { tx, context: { ...context, minimumFee: 1n << 60n } },
    { tx: payment.withOutputs(payment.outputs.toReversed()).sign(), context },
  ];
  const alone = candidates.map((candidate) => verdict(candidate.tx, candidate.context));
  expect(alone.filter((chain) => chain.length === 0)).toHaveLength(V.length);
  expect(new Set(alone.map((chain) => chain.join())).size).toBe(9);
  const batch = fc.array(fc.nat({ max: candidates.length - 1 }), { minLength: 2, maxLength: 8 });
  await fc.assert(
    fc.property(batch, (indices) => {
      expect(verdicts(indices.map((index) => candidates[index]!))).toEqual(
        indices.map((index) => alone[index]!),
      );
    }),
    { numRuns: 12 },
  );
});
