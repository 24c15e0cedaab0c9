import { bytesToHex } from "@mobilecoin-ts/crypto";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { TestWorld } from "../builder/testing-world.ts";
import type { Amount } from "../tx-out/amount.ts";
import { blockVersion } from "../tx-out/block-version.ts";
import { createTxOut } from "../tx-out/create-tx-out.ts";
import { fakeFogHint } from "../tx-out/fog-hint.ts";
import { amountSharedSecret, maskAmount } from "../tx-out/masked-amount.ts";
import type { TxOut } from "../tx-out/tx-out.ts";
import {
  type InputRules,
  inputRulesCodec,
  inputRulesDigest,
  type RevealedTxOut,
  revealAmount,
  verifyInputRules,
} from "./input-rules.ts";
import { arbitraryInputRules } from "./testing/arbitrary-tx.ts";
import { rejectionsOf } from "./testing/rejections-of.ts";

const world = new TestWorld(blockVersion(3), "rules", 0);

interface Offered {
  readonly revealed: RevealedTxOut;
  /** Returns a copy of the output with a different amount, as the counterparty would create it. */
  readonly filled: (amount: Amount) => TxOut;
}

function offered(amount: Amount): Offered {
  const { txOut, sharedSecret } = createTxOut({
    blockVersion: world.blockVersion,
    amount,
    recipient: world.account().defaultSubaddress,
    eFogHint: fakeFogHint(world.random),
    random: world.random,
  });
  return {
    revealed: { txOut, amountSharedSecret: amountSharedSecret(sharedSecret) },
    filled: (other) => ({ ...txOut, maskedAmount: maskAmount(2, other, sharedSecret).maskedAmount }),
  };
}

const usd = (value: bigint): Amount => ({ value, tokenId: 1n });
const eur = (value: bigint): Amount => ({ value, tokenId: 2n });

// Up to 100 dollars for 30 euros.
const change = offered(usd(100n));
const price = offered(eur(30n));

const partial = (changes: Partial<InputRules> = {}): InputRules => ({
  requiredOutputs: [],
  maxTombstoneBlock: 0n,
  partialFillOutputs: [price.revealed],
  partialFillChange: change.revealed,
  minPartialFillValue: 0n,
  ...changes,
});

const plain = (changes: Partial<InputRules> = {}): InputRules =>
  partial({ partialFillOutputs: [], partialFillChange: undefined, ...changes });

function verdict(rules: InputRules, outputs: readonly TxOut[], tombstoneBlock = 100n): string[] {
  return rejectionsOf(() => verifyInputRules(rules, { outputs, tombstoneBlock }));
}

const code = (name: string): string[] => [`inputRule: ${name}`];

/** Returns the result of a fill that pays `paid` euros and gives back `returned` dollars. */
const fill = (returned: bigint, paid: bigint, rules = partial()): string[] =>
  verdict(rules, [price.filled(eur(paid)), change.filled(usd(returned))]);

describe("rules without partial fill", () => {
  test("are satisfied if they are empty", () => {
    expect(verdict(plain(), [])).toEqual([]);
  });

  test("limit the tombstone block unless the limit is 0", () => {
    const bounded = plain({ maxTombstoneBlock: 100n });
    expect(verdict(bounded, [], 100n)).toEqual([]);
    expect(verdict(bounded, [], 101n)).toEqual(code("MaxTombstoneBlockExceeded"));
    expect(verdict(plain(), [], (1n << 64n) - 1n)).toEqual([]);
  });

  test("require byte-identical outputs, and one output can satisfy several rules", () => {
    const { txOut } = price.revealed;
    const rules = plain({ requiredOutputs: [txOut, change.revealed.txOut, txOut] });
    expect(verdict(rules, [change.revealed.txOut, txOut])).toEqual([]);
    expect(verdict(rules, [txOut])).toEqual(code("MissingRequiredOutput"));
    for (const mutated of [
      { ...txOut, targetKey: change.revealed.txOut.targetKey },
      { ...txOut, publicKey: change.revealed.txOut.publicKey },
      { ...txOut, eFogHint: new Uint8Array(84) },
      { ...txOut, eMemo: undefined },
      { ...txOut, maskedAmount: { ...txOut.maskedAmount!, version: 1 as const } },
      { ...txOut, maskedAmount: { ...txOut.maskedAmount!, maskedValue: 0n } },
    ]) {
      expect(verdict(rules, [mutated, change.revealed.txOut])).toEqual(code("MissingRequiredOutput"));
    }
  });

  test("must not contain any other partial fill fields", () => {
    const outputs = plain({ partialFillOutputs: [price.revealed], minPartialFillValue: 1n });
    expect(verdict(outputs, [])).toEqual(code("PartialFillOutputsNotExpected"));
    expect(verdict(plain({ minPartialFillValue: 1n }), [])).toEqual(code("MinPartialFillValueNotExpected"));
  });
});

describe("a partial fill", () => {
  test("can take all, part or none of the offer, and can overpay", () => {
    expect(fill(0n, 30n)).toEqual([]);
    expect(fill(50n, 15n)).toEqual([]);
    expect(fill(100n, 0n)).toEqual([]);
    expect(fill(50n, 1000n)).toEqual([]);
  });

  test("must take at least the minimum fill value", () => {
    const rules = partial({ minPartialFillValue: 20n });
    expect(fill(80n, 6n, rules)).toEqual([]);
    expect(fill(81n, 30n, rules)).toEqual(code("FractionalChangeOutputAmountExceedsLimit"));
    expect(fill(101n, 30n)).toEqual(code("FractionalChangeOutputAmountExceedsLimit"));
    expect(fill(0n, 30n, partial({ minPartialFillValue: 100n }))).toEqual([]);
  });

  test("must pay at least the filled fraction, rounded up", () => {
    const short = code("FractionalOutputAmountDoesNotRespectFillFraction");
    expect(fill(0n, 29n)).toEqual(short);
    expect(fill(51n, 15n)).toEqual([]);
    expect(fill(51n, 14n)).toEqual(short);
    expect(fill(99n, 1n)).toEqual([]);
    expect(fill(99n, 0n)).toEqual(short);
  });

  test("is compared exactly, by cross-multiplying 64-bit values", async () => {
    const max = (1n << 64n) - 1n;
    await fc.assert(
      fc.property(
        fc.bigInt(1n, max),
        fc.bigInt(1n, max),
        fc.bigInt(0n, max),
        fc.bigInt(0n, max),
        (total, requested, returnedOf, paid) => {
          const returned = returnedOf % (total + 1n);
          const [big, small] = [offered(usd(total)), offered(eur(requested))];
          const rules = partial({ partialFillChange: big.revealed, partialFillOutputs: [small.revealed] });
          const outputs = [big.filled(usd(returned)), small.filled(eur(paid))];
          // ceil(asked * filled / total) is the smallest payment that satisfies the fraction.
          const least = (requested * (total - returned) + total - 1n) / total;
          expect(verdict(rules, outputs)).toEqual(
            paid >= least ? [] : code("FractionalOutputAmountDoesNotRespectFillFraction"),
          );
          if (least > 0n && least <= max) {
            expect(verdict(rules, [outputs[0]!, small.filled(eur(least))])).toEqual([]);
            expect(verdict(rules, [outputs[0]!, small.filled(eur(least - 1n))])).toHaveLength(1);
          }
        },
      ),
      { numRuns: 25 },
    );
  });

  test("requires a readable, nonzero change that is at least the minimum fill value", () => {
    const tooMuch = partial({ minPartialFillValue: 101n });
    expect(fill(0n, 30n, tooMuch)).toEqual(code("MinPartialFillValueExceedsPartialFillChange"));
    const nothing = offered(usd(0n));
    const zero = partial({ partialFillChange: nothing.revealed });
    expect(verdict(zero, [])).toEqual(code("ZeroPartialFillChange"));
    expect(verdict({ ...zero, minPartialFillValue: 1n }, [])).toEqual(
      code("MinPartialFillValueExceedsPartialFillChange"),
    );
  });

  test("requires a change output that matches the rule except for its amount", () => {
    expect(verdict(partial(), [price.revealed.txOut])).toEqual(code("MissingFractionalChangeOutput"));
    const otherHint = { ...change.filled(usd(0n)), eFogHint: new Uint8Array(84) };
    expect(verdict(partial(), [price.revealed.txOut, otherHint])).toEqual(
      code("MissingFractionalChangeOutput"),
    );
  });

  test("requires every partial fill output", () => {
    expect(verdict(partial(), [change.filled(usd(50n))])).toEqual(code("MissingFractionalOutput"));
    const nothing = offered(eur(0n));
    const rules = partial({ partialFillOutputs: [nothing.revealed] });
    expect(verdict(rules, [change.filled(usd(100n)), nothing.filled(eur(5n))])).toEqual(
      code("FractionalOutputAmountDoesNotRespectFillFraction"),
    );
  });

  test("must use the same tokens as the rules", () => {
    expect(verdict(partial(), [change.filled(eur(50n)), price.filled(eur(30n))])).toEqual(
      code("FractionalOutputTokenIdMismatch"),
    );
    expect(verdict(partial(), [change.filled(usd(50n)), price.filled(usd(30n))])).toEqual(
      code("FractionalOutputTokenIdMismatch"),
    );
  });

  test("uses the first output that matches except for its amount", () => {
    const outputs = [change.filled(usd(50n)), price.filled(eur(15n)), price.filled(eur(0n))];
    expect(verdict(partial(), outputs)).toEqual([]);
    expect(verdict(partial(), [outputs[0]!, outputs[2]!, outputs[1]!])).toEqual(
      code("FractionalOutputAmountDoesNotRespectFillFraction"),
    );
    const [less, more, paid] = [change.filled(usd(50n)), change.filled(usd(101n)), price.filled(eur(15n))];
    expect(verdict(partial(), [less, more, paid])).toEqual([]);
    expect(verdict(partial(), [more, less, paid])).toEqual(code("FractionalChangeOutputAmountExceedsLimit"));
  });

  test("must still include the required outputs unchanged", () => {
    const rules = partial({ requiredOutputs: [price.revealed.txOut] });
    expect(fill(50n, 15n, rules)).toEqual(code("MissingRequiredOutput"));
    expect(fill(50n, 30n, rules)).toEqual([]);
  });
});

describe.each([0, 1, 2])("with three outputs in the rules, output %i", (i) => {
  const prices = [price, offered(eur(30n)), offered(eur(30n))];

  test("must be present if it is required", () => {
    const requiredOutputs = prices.map(({ revealed }) => revealed.txOut);
    const rules = plain({ requiredOutputs });
    expect(verdict(rules, requiredOutputs)).toEqual([]);
    expect(verdict(rules, requiredOutputs.toSpliced(i, 1))).toEqual(code("MissingRequiredOutput"));
  });

  test.each<[string, Amount | undefined, string[]]>([
    ["only needs to be paid in proportion", eur(15n), []],
    ["must be present", undefined, code("MissingFractionalOutput")],
    ["must not be underpaid", eur(14n), code("FractionalOutputAmountDoesNotRespectFillFraction")],
    ["must be in the requested token", usd(15n), code("FractionalOutputTokenIdMismatch")],
  ])("of a partial fill %s, even if the others are overpaid", (_, paid, expected) => {
    const rules = partial({ partialFillOutputs: prices.map(({ revealed }) => revealed) });
    const others = prices.toSpliced(i, 1).map(({ filled }) => filled(eur(30n)));
    const output = paid === undefined ? [] : [prices[i]!.filled(paid)];
    expect(verdict(rules, [...others, ...output, change.filled(usd(50n))])).toEqual(expected);
  });
});

describe("a revealed amount", () => {
  const { revealed } = change;
  const noAmount: TxOut = { ...revealed.txOut, maskedAmount: undefined };
  const old: TxOut = { ...revealed.txOut, maskedAmount: { ...revealed.txOut.maskedAmount!, version: 1 } };
  const wrongSecret = new Uint8Array(32);

  test("can be unmasked", () => {
    expect(revealAmount(revealed)).toMatchObject(usd(100n));
  });

  const cases: [string, RevealedTxOut, string[]][] = [
    [
      "a secret that is too short",
      { txOut: noAmount, amountSharedSecret: new Uint8Array(31) },
      ["revealedTxOut: InvalidAmountSharedSecret"],
    ],
    [
      "a secret that is too long",
      { txOut: revealed.txOut, amountSharedSecret: new Uint8Array([...revealed.amountSharedSecret, 0]) },
      ["revealedTxOut: InvalidAmountSharedSecret"],
    ],
    [
      "a missing amount",
      { txOut: noAmount, amountSharedSecret: wrongSecret },
      ["revealedTxOut: TxOutConversion", "txOut: UnknownMaskedAmountVersion"],
    ],
    [
      "the wrong version",
      { txOut: old, amountSharedSecret: wrongSecret },
      ["revealedTxOut: Amount", "amount: AmountVersionTooOldForAmountSharedSecret"],
    ],
    [
      "an invalid token id",
      {
        txOut: {
          ...revealed.txOut,
          maskedAmount: { ...revealed.txOut.maskedAmount!, maskedTokenId: new Uint8Array(0) },
        },
        amountSharedSecret: revealed.amountSharedSecret,
      },
      ["revealedTxOut: Amount", "amount: InvalidMaskedTokenId"],
    ],
    [
      "a mismatched commitment",
      { txOut: revealed.txOut, amountSharedSecret: wrongSecret },
      ["revealedTxOut: Amount", "amount: InconsistentCommitment"],
    ],
  ];

  test.each(cases)("is rejected for %s, wherever it appears", (_, mutated, expected) => {
    expect(rejectionsOf(() => revealAmount(mutated))).toEqual(expected);
    const inRule = [...code("RevealedTxOut"), ...expected];
    expect(verdict(partial({ partialFillChange: mutated }), [])).toEqual(inRule);
    const outputs = [change.filled(usd(0n)), price.filled(eur(30n))];
    expect(verdict(partial({ partialFillOutputs: [mutated] }), outputs)).toEqual(inRule);
  });

  test("is also checked in the transaction's outputs", () => {
    const inconsistent = [
      ...code("RevealedTxOut"),
      "revealedTxOut: Amount",
      "amount: InconsistentCommitment",
    ];
    const mutate = (output: TxOut): TxOut => ({
      ...output,
      maskedAmount: { ...output.maskedAmount!, maskedValue: 1n },
    });
    const [good, goodChange] = [price.filled(eur(30n)), change.filled(usd(0n))];
    expect(verdict(partial(), [good, mutate(goodChange)])).toEqual(inconsistent);
    expect(verdict(partial(), [mutate(good), goodChange])).toEqual(inconsistent);
    const none = { ...goodChange, maskedAmount: undefined };
    expect(verdict(partial(), [good, none])).toEqual([
      ...code("RevealedTxOut"),
      "revealedTxOut: TxOutConversion",
      "txOut: UnknownMaskedAmountVersion",
    ]);
  });
});

test("input rules round-trip, and default rules encode to zero bytes", async () => {
  await fc.assert(
    fc.property(arbitraryInputRules, (rules) => {
      const bytes = inputRulesCodec.encode(rules);
      expect(inputRulesCodec.decode(bytes)).toEqual(rules);
      expect(bytesToHex(inputRulesDigest(inputRulesCodec.decode(bytes)))).toBe(
        bytesToHex(inputRulesDigest(rules)),
      );
    }),
    { numRuns: 50 },
  );
  expect(inputRulesCodec.encode(plain())).toEqual(new Uint8Array(0));
  expect(bytesToHex(inputRulesDigest(plain()))).toBe(
    "3713eaa5685d0edbc8437a45890d7801bff35c784f57204fd1beceb891554454",
  );
});
