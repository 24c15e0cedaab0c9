/** Every operator, condition and lookup on a fee or a token id in the consensus enclave's bundle must be listed here. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { programNamed } from "../../../packages/operations/src/enclaves/programs.ts";
import { findFeeOperations } from "./fee-operations.ts";

const PERMITTED: Readonly<Record<string, readonly string[]>> = {
  // Operations on bytes and masks, which the tracer observes.
  equalBytes: ["a[i] ^ b[i]"],
  equalMask: ["a[i] ^ b[i]"],
  zeroMask: ["bits |= value[i]"],
  lessMask: ["a[i] - b[i]"],
  addIf: ["target[i] + (addend[i] & mask)", "addend[i] & mask"],
  subtractIf: ["subtrahend[i] & mask"],
  shiftRight: ["value[i + 1] ?? 0"],
  divide: ["dividend[bit >> 3] >> (bit & 7)", "~lessMask(remainder, divisor)"],
  findMinimumFee: ["found |= matches"],

  // Range checks and masking of bigints, and the grouping by token. fee-privacy.md lists these limits.
  requireU64: ["BigInt.asUintN(64, value) !== value"],
  encodeU64: ["BigInt.asUintN(64, value) !== value", "bytes.set(u64le(value))"],
  maskAmount: ["amount.tokenId ^ masks.tokenIdMask()"],
  groupByToken: ["lessMask(group.key, key) !== 0", "group !== void 0 && equalBytes(group.key, key)"],

  // Conditions that have the same result for every accepted transaction.
  feePriority: ["zeroMask(unit) !== 0"],
  validateFee: ["lessMask(u64le(fee), u64le(minimumFee)) !== 0"],
  validateAll: ["minimumFee === void 0"],

  // The host's query for a minimum fee, and the rejection of an unconfigured token.
  ConsensusProgram: [
    "this.#required.config.fees.get(tokenId)",
    "minimumFee === void 0",
    "findMinimumFee(fees, tokenId) === void 0",
  ],

  // These run only in block versions that have a single token.
  maskAmountForBlockVersion: ["amount.tokenId !== 0n"],
  prepare: ["prefix.feeTokenId !== 0n"],
  derivedOutput: ["amount.tokenId !== MOB_TOKEN_ID"],

  // A swap's rules, and comparisons of masked token ids, which are public.
  unmaskTokenId: ["readU64le(maskedTokenId) ^ masks.tokenIdMask()"],
  requireSameToken: ["a.tokenId !== b.tokenId"],
  maskedAmountEquals: ["compareBytes(a.maskedTokenId, b.maskedTokenId) === 0"],
  compareBytes: ["a[i] - b[i]"],

  // The configuration, mint transactions and key numbers are public.
  requireValidFeeMap: ["fee < FEE_QUANTUM", "fee % FEE_QUANTUM"],
  requireTokenId: ["tokenId === MOB_TOKEN_ID"],
  validateMintConfigTx: ["tokenId !== prefix.tokenId"],
  validateMintTx: ["config.tokenId !== prefix.tokenId"],
  validatedMints: ["mintConfigTx.prefix.tokenId !== mintTx.prefix.tokenId"],
  governorsOf: ["governors.get(tokenId)"],
  nonceCheck: ["seen.has(key)", "seen.add(key)"],
  MessageCipher: [
    "this.#keys[keyNumber]",
    "keyNumber < BigInt(this.#keys.length)",
    "this.#keys[Number(keyNumber)]",
  ],

  // The bundle includes the destination memo's layout, but the enclave writes only empty memos.
  feeField: ["fee << 8n"],
};

it("the consensus enclave applies no unlisted operator, condition or lookup to a fee or its token", async () => {
  const { file } = await (await programNamed("consensus")).bundle();
  const advice = "compute on bytes with masks; otherwise update PERMITTED and docs/internals/threat-model.md";
  expect(findFeeOperations(readFileSync(file, "utf8")), advice).toEqual(PERMITTED);
});

it.each([
  ["readU64le(a) / readU64le(b)", ["readU64le(a) / readU64le(b)"]],
  ["id === prefix?.feeTokenId", ["id === prefix?.feeTokenId"]],
  ['total += prefix["fee"]', ['total += prefix["fee"]']],
  ["-fee2; fee++; fee || 1n", ["-fee", "fee++", "fee || 1n"]],
  ["if (fee); while (minimumFee); switch (tokenId) {}", ["fee", "minimumFee", "tokenId"]],
  ["fees.get(tokenId); table[Number(fee)]", ["fees.get(tokenId)", "table[Number(fee)]"]],
  ["const { fee: paid } = prefix; const copy = paid; copy > 0n", ["copy > 0n"]],
  ["const mask = zeroMask(u64le(fee)); mask ? a : b", ["mask"]],
  ["halve(fee)", ["value / 2n"]],
  ["halve(count); addIf(equalMask(id, u64le(tokenId)), sum, u64le(fee))", []],
])("control: finds the operations in %j", (body, operations) => {
  const source = `function halve(value) { return value / 2n; } function run() { ${body} }`;
  expect(Object.values(findFeeOperations(source)).flat()).toEqual(operations);
});
