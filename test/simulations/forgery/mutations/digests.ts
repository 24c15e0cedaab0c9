import { accept, editIn, type VerifierMutation } from "./define.ts";

const tx = editIn("tx/tx.ts");
const summary = editIn("tx/tx-summary.ts");
const digest = editIn("tx/signing-digest.ts");
const txOut = editIn("tx-out/tx-out.ts");
const amount = editIn("tx-out/masked-amount.ts");
const features = editIn("tx-out/block-version.ts");
const ringCt = editIn("tx/ring-ct-verify.ts");
const rules = editIn("tx/input-rules.ts");

/** The fields that signatures cover. If the summary repeats a field, the mutation removes both copies. */
export const DIGESTS: readonly VerifierMutation[] = [
  accept(
    "signed-fee",
    "an unsigned change to the fee",
    tx('["fee", d.u64],', ""),
    summary('["fee", d.u64],', ""),
  ),
  accept(
    "signed-fee-token",
    "an unsigned change to the fee token",
    tx('["fee_token_id", d.u64, { omitWhen: 0n }],', ""),
    summary('["fee_token_id", d.u64],', ""),
  ),
  accept(
    "signed-tombstone",
    "an unsigned change to the tombstone block",
    tx('["tombstone_block", d.u64],', ""),
    summary('["tombstone_block", d.u64],', ""),
  ),
  accept(
    "signed-inputs",
    "an unsigned change to the membership proofs",
    tx('["inputs", d.list(txInDigestible)],', ""),
  ),
  accept(
    "signed-proofs",
    "an unsigned change to the membership proofs",
    tx('["proofs", d.list(membershipProofDigestible)],', ""),
  ),
  accept(
    "signed-outputs",
    "an unsigned change to an output's memo",
    tx('["outputs", d.list(txOutDigestible)],', ""),
  ),
  accept(
    "signed-prefix",
    "an unsigned change to an output's Fog hint",
    digest("txPrefixHash(prefix)", "new Uint8Array(32)"),
  ),
  accept(
    "signed-target-key",
    "an unsigned change to an output's target key",
    txOut('["target_key", d.ristretto],', ""),
    summary('["target_key", d.ristretto],', ""),
    summary('["associated_to_input_rules", d.bool],', ""),
  ),
  accept(
    "signed-public-key",
    "an unsigned change to an output's public key",
    txOut('["public_key", d.ristretto],', ""),
    summary('["public_key", d.ristretto],', ""),
    summary('["associated_to_input_rules", d.bool],', ""),
  ),
  accept("signed-fog-hint", "an unsigned change to an output's Fog hint", txOut('["e_fog_hint",', "//")),
  accept("signed-memo", "an unsigned change to an output's memo", txOut('["e_memo",', "//")),
  accept("signed-commitment", "an unsigned change to an output's commitment", amount('["commitment",', "//")),
  accept(
    "signed-masked-value",
    "an unsigned change to an output's masked value",
    amount('["masked_value",', "//"),
  ),
  accept(
    "signed-masked-token",
    "an unsigned change to an output's masked token id",
    amount('["masked_token_id",', "//"),
  ),
  accept(
    "signed-amount-version",
    "an unsigned change to an output's amount version",
    amount('amountStruct("MaskedAmountV2")', "AMOUNT_V1"),
  ),
  accept(
    "signed-pseudo-outputs-v0",
    "an unsigned change to a pseudo-output",
    digest("...parts.pseudoOutputCommitments,", ""),
  ),
  accept(
    "signed-pseudo-outputs-v2",
    "an unsigned change to a pseudo-output",
    digest("parts.pseudoOutputCommitments,\n", "[],"),
  ),
  accept(
    "signed-range-proof-v0",
    "an unsigned change to the single range proof",
    digest("Commitments, parts.rangeProofBytes", "Commitments"),
  ),
  accept(
    "signed-range-proof-v2",
    "an unsigned change to the single range proof",
    digest("d.bytes.mayOmit(", "//"),
  ),
  accept(
    "signed-range-proofs",
    "an unsigned change to a token's range proof",
    digest("rangeProofsDigestible.mayOmit(", "//"),
  ),
  accept(
    "signed-extended-message",
    "an unsigned change to a token's range proof",
    digest('appendDigestible(transcript, "extended_message"', "//"),
  ),
  accept(
    "signed-digest-version",
    "a signature over an older block version's message",
    features("extendedMessageDigest: 2", "extendedMessageDigest: 3"),
  ),
  accept(
    "signed-summary-version",
    "a signature over an older block version's message",
    features("txSummaryDigest: 3", "txSummaryDigest: 4"),
  ),
  accept(
    "offer-message",
    "an offer that signs the transaction instead of its rules",
    ringCt("signedDigests[i] ?? message", "message"),
  ),
  accept("offer-ring", "an unsigned change to an offer's ring", tx('["ring",', "//")),
  accept("offer-rules", "an unsigned change to an offer's required outputs", tx('["input_rules",', "//")),
  accept(
    "offer-required",
    "an unsigned change to an offer's required outputs",
    rules('["required_outputs",', "//"),
  ),
  accept(
    "offer-tombstone",
    "an unsigned change to an offer's tombstone limit",
    rules('["max_tombstone_block",', "//"),
  ),
  accept(
    "offer-partial-outputs",
    "an unsigned change to an offer's partial fill outputs",
    rules('["partial_fill_outputs",', "//"),
  ),
  accept(
    "offer-change",
    "an unsigned change to an offer's partial fill change",
    rules('["partial_fill_change",', "//"),
  ),
  accept(
    "offer-revealed-output",
    "an unsigned change to an offer's partial fill change",
    rules('["tx_out",', "//"),
  ),
  accept(
    "offer-amount-secret",
    "an unsigned change to an offer's amount secret",
    rules('["amount_shared_secret",', "//"),
  ),
  accept(
    "offer-minimum",
    "an unsigned change to an offer's minimum fill",
    rules('["min_partial_fill_value",', "//"),
  ),
];
