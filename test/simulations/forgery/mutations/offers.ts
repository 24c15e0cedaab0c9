import { accept, cover, editIn, type VerifierMutation } from "./define.ts";

const features = editIn("tx-out/block-version.ts");
const validate = editIn("tx/validate.ts");
const rules = editIn("tx/input-rules.ts");
const txOut = editIn("tx-out/tx-out.ts");
const amount = editIn("tx-out/masked-amount.ts");

/** The checks of input rules and partial fills. */
export const OFFERS: readonly VerifierMutation[] = [
  accept(
    "early-input-rules",
    "input rules before block version 3",
    features("inputRules: 3", "inputRules: 2"),
  ),
  accept(
    "later-input-rules",
    "an expired offer beside a valid one",
    validate("verifyInputRules(inputRules, prefix);", "verifyInputRules(inputRules, prefix); break;"),
  ),
  accept("rule-tombstone", "an expired offer", rules("tombstoneBlock > rules.maxTombstoneBlock")),
  accept(
    "required-output",
    "an underpaid required output",
    rules("!outputs.some((output) => txOutEquals(output, required))"),
  ),
  accept(
    "required-target-key",
    "a required output with another target key",
    txOut("sameBytes(a.targetKey, b.targetKey)", "true"),
  ),
  accept(
    "required-public-key",
    "a required output with another public key",
    txOut("sameBytes(a.publicKey, b.publicKey)", "true"),
  ),
  accept(
    "required-fog-hint",
    "a required output with another Fog hint",
    txOut("sameBytes(a.eFogHint, b.eFogHint)", "true"),
  ),
  accept(
    "required-memo",
    "a required output with another memo",
    txOut("sameBytes(a.eMemo, b.eMemo)", "true"),
  ),
  accept(
    "required-commitment",
    "a required output with another commitment",
    amount("compareBytes(a.commitment, b.commitment) === 0", "true"),
  ),
  accept(
    "required-masked-token-id",
    "a required output with another masked token id",
    amount("compareBytes(a.maskedTokenId, b.maskedTokenId) === 0", "true"),
  ),
  accept(
    "required-masked-value",
    "a required output with another masked value",
    amount("a.maskedValue === b.maskedValue", "true"),
  ),
  accept(
    "required-amount-version",
    "a required output with another amount version",
    amount("a.version === b.version", "true"),
  ),
  accept(
    "unexpected-partial-outputs",
    "partial fill outputs without change",
    rules("rules.partialFillOutputs.length > 0"),
  ),
  accept("unexpected-minimum", "a minimum fill without change", rules("rules.minPartialFillValue !== 0n")),
  cover(
    "minimum-above-change",
    "a minimum fill above the offered amount",
    "FractionalChangeOutputAmountExceedsLimit",
    rules("change.value < rules.minPartialFillValue"),
  ),
  accept("zero-change", "a partial fill of an empty offer", rules("change.value === 0n")),
  accept(
    "change-present",
    "partial fill change with another target key",
    rules("if (changeOutput === undefined) {", "if (changeOutput === undefined) { return;"),
  ),
  accept(
    "change-token",
    "partial fill change in another token",
    rules("requireSameToken(returned, change);", ""),
  ),
  accept(
    "minimum-fill",
    "a fill below the minimum",
    rules("returned.value > change.value - rules.minPartialFillValue"),
  ),
  accept(
    "partial-output-present",
    "a partial fill output with another target key",
    rules("if (output === undefined) {", "if (output === undefined) { continue;"),
  ),
  accept(
    "partial-output-token",
    "a partial fill output in another token",
    rules("requireSameToken(part, whole);", ""),
  ),
  accept("zero-partial-output", "a partial fill output of zero", rules("whole.value === 0n")),
  accept(
    "fill-fraction",
    "a complete fill at half the price",
    rules("part.value * change.value < filled * whole.value"),
  ),
  accept(
    "fill-rounding",
    "a fill that is underpaid by half a unit",
    rules(
      "part.value * change.value < filled * whole.value",
      "part.value < (filled * whole.value) / change.value",
    ),
  ),
  accept(
    "revealed-commitment",
    "a partial fill output that commits to less than it reveals",
    amount("compareBytes(commitment, masked.commitment) !== 0"),
  ),
  accept(
    "revealed-version",
    "partial fill change with a version 1 amount",
    amount("if (masked.version === 1)", "if (false)"),
  ),
  accept(
    "revealed-token-length",
    "partial fill change offered with a long masked token id",
    amount("maskedTokenId.length !== 8"),
  ),
  accept(
    "revealed-secret-length",
    "partial fill change with a long amount secret",
    rules(
      "if (amountSharedSecret.length !==",
      "amountSharedSecret = amountSharedSecret.slice(0, 32); if (amountSharedSecret.length !==",
    ),
  ),
];
