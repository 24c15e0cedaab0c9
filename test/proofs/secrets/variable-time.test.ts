/** Outside the curve package, which wrappers.test.ts covers, every variable-time call must be listed here. */
import * as curve from "@mobilecoin-ts/curve";
import { expect, it } from "vitest";
import { countProductUses, findProductUses, findUses } from "../../../scripts/checks/name-uses.ts";

/** The curve's exported functions and methods that are named Public. */
const CURVE_FUNCTIONS = Object.entries(curve)
  .flatMap(([name, value]) => [
    name,
    ...(typeof value === "function"
      ? [value, value.prototype ?? {}].flatMap(Object.getOwnPropertyNames)
      : []),
  ])
  .filter((name) => name.includes("Public"));

/** Bigint arithmetic on scalars, the functions that pass their arguments on to it or to the curve, and `@noble/curves`. */
const OTHER_FUNCTIONS = [
  "toBigInt",
  "successivePowers",
  "proveInnerProduct",
  "ringStepOperands",
  "verifyingKey",
  "EdwardsKey\\.tryDecode",
  "multiplyUnsafe",
];

const VARIABLE_TIME = new RegExp([...CURVE_FUNCTIONS, ...OTHER_FUNCTIONS].join("|"));
const TRANSACTION = "packages/protocol/transaction/src";

/** The calls include their arguments, so that a permitted call cannot be exchanged for another. */
const PERMITTED: Readonly<Record<string, readonly string[]>> = {
  // Verification.
  "packages/base/crypto/src/ed25519-keys.ts": ["EdwardsKey.tryDecode(publicKey)"],
  "packages/base/crypto/src/ed25519.ts": ["verifyingKey(publicKey)"],
  "packages/base/crypto/src/schnorrkel.ts": [
    "Point.doubleMultiplyBasePublic(challenge.negate(), point, parsed.response)",
  ],
  [`${TRANSACTION}/proofs/range-equation.ts`]: [
    'sumOfProductsPublic([...generatorProducts("G", parties, 0, g), ...generatorProducts("H", parties, 0, h), { scalars: bases.map(({ coefficient }) => coefficient), points: bases.map(({ base }) => base) }, ...this.#products])',
  ],
  [`${TRANSACTION}/proofs/ring-verify.ts`]: ["encodedRingStepsPublic(steps[0]!, steps[1])"],

  // The burn address's view key is published.
  "packages/protocol/account/src/burn-address.ts": ["spendPublicKey.multiplyPublic(BURN_VIEW_PRIVATE_KEY)"],

  // The decoys' challenges and responses follow from the signature.
  [`${TRANSACTION}/proofs/ring-sign.ts`]: [
    "ringStepOperands(decoded, i, challenge, responses[i]!, keyImagePoint, outputCommitment)",
    "ringStepPublic(...operands)",
  ],

  // The inner-product argument receives only challenges and the blinded vectors l(x) and r(x).
  [`${TRANSACTION}/proofs/range-prove.ts`]: [
    'proveInnerProduct(transcript, parameters.valueBase.multiplyPublic(w), generatorSource("G", bits, parties), generatorSource("H", bits, parties), [1n, ...successivePowers(y.invert().toBigInt(), length - 1)], left.toScalars().map((scalar) => scalar.toBigInt()), right.toScalars().map((scalar) => scalar.toBigInt()))',
    "parameters.valueBase.multiplyPublic(w)",
    "successivePowers(y.invert().toBigInt(), length - 1)",
    "y.invert().toBigInt()",
    "scalar.toBigInt()",
    "scalar.toBigInt()",
  ],
  [`${TRANSACTION}/proofs/inner-product.ts`]: [
    "Point.multiMultiplyPublic(scalars.filter(inColumn), points.filter(inColumn))",
    'sumOfProductsPublic([{ scalars: [toScalar(innerProduct(leftPart, rightPart))], points: [q] }, ...foldedG.half(gHalf, leftPart), ...foldedH.half(gHalf === "low" ? "high" : "low", rightPart)])',
    "challenge.toBigInt()",
    "challenge.invert().toBigInt()",
  ],
};

const HOLDS_KEYS = /^(apps\/wallet|packages\/(base\/crypto|protocol\/(account|transaction)|wallet))\//;

/** The number of uses of `compareBytes`. They compare public keys, signatures, commitments, key images and hashes. */
const PERMITTED_COMPARISONS: Readonly<Record<string, number>> = {
  "packages/base/crypto/src/multi-sig.ts": 2,
  [`${TRANSACTION}/builder/input-credentials.ts`]: 1,
  [`${TRANSACTION}/builder/transaction-builder.ts`]: 2,
  [`${TRANSACTION}/builder/tx-blueprint.ts`]: 1,
  [`${TRANSACTION}/builder/tx-summary-report.ts`]: 1,
  [`${TRANSACTION}/offline/view-only-signing.ts`]: 4,
  [`${TRANSACTION}/swaps/sci-builder.ts`]: 2,
  [`${TRANSACTION}/swaps/signed-contingent-input.ts`]: 1,
  [`${TRANSACTION}/tx-out/masked-amount.ts`]: 3,
  [`${TRANSACTION}/tx-out/receipt.ts`]: 1,
  [`${TRANSACTION}/tx-out/tx-out.ts`]: 1,
  [`${TRANSACTION}/tx/membership-proof.ts`]: 2,
  [`${TRANSACTION}/tx/ring-signer.ts`]: 1,
  [`${TRANSACTION}/tx/tx-summary.ts`]: 1,
  [`${TRANSACTION}/tx/validate.ts`]: 2,
  "packages/wallet/sdk/src/payments/plan/ring-sampler.ts": 2,
  "packages/wallet/sdk/src/payments/plan/ring-ties.ts": 1,
  "packages/wallet/sdk/src/swaps/swap-terms.ts": 1,
  "packages/wallet/service/src/api/json-rpc/models/tx-proposal.ts": 1,
  "packages/wallet/service/src/engine/indexing/payment-view.ts": 1,
};

it("passes no key, nonce, blinding or amount to variable-time arithmetic", () => {
  const advice = "use the constant-time function; if every operand is public, update PERMITTED";
  expect(findProductUses(VARIABLE_TIME, /^(?!packages\/base\/curve\/)/), advice).toEqual(PERMITTED);
});

it("compares no secret or MAC in variable time in code that signs or builds", () => {
  const advice = "use equalBytes; if both operands are public, update PERMITTED_COMPARISONS";
  expect(countProductUses(/compareBytes/, HOLDS_KEYS), advice).toEqual(PERMITTED_COMPARISONS);
});

it.each([
  ["/* α */ p?.multiplyPublic(\n  nonce,\n);", ["p?.multiplyPublic(nonce)"]],
  ["nonces.map(Point.multiplyBasePublic);", ["multiplyBasePublic"]],
  ["const { multiplyBasePublic: multiply } = Point;", ["multiplyBasePublic"]],
  ['p["multiplyPublic"](nonce);', ['"multiplyPublic"']],
  ['import { sumOfProductsPublic as sum } from "curve";', ["sumOfProductsPublic"]],
  ['export { sumOfProductsPublic as sum } from "curve";', ["sumOfProductsPublic"]],
  ['import { sumOfProductsPublic } from "curve"; // p.multiplyPublic(s)', []],
])("control: finds the uses in %j", (source, uses) => {
  expect(findUses(source, VARIABLE_TIME)).toEqual(uses);
});
