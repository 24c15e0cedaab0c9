import { accept, cover, editIn, type VerifierMutation } from "./define.ts";

const validate = editIn("tx/validate.ts");
const features = editIn("tx-out/block-version.ts");
const tombstone = editIn("tx/tombstone.ts");
const membership = editIn("tx/membership-proof.ts");
const verdicts = editIn("enclave/validation.ts", "packages/node/consensus/src");
const enclave = editIn("enclave/consensus-program.ts", "packages/node/consensus/src");
const block = editIn("form-block.ts", "packages/node/consensus/src");

/** The checks of structure and membership, and the enclave's own checks. */
export const VALIDATION: readonly VerifierMutation[] = [
  cover("no-inputs", "a transaction without inputs", "AllRingsPresigned", validate("inputs.length === 0")),
  accept("no-outputs", "a transaction without outputs", validate("outputs.length === 0")),
  accept("max-inputs", "17 inputs", validate("inputs.length > MAX_INPUTS")),
  accept("max-outputs", "17 outputs", validate("outputs.length > MAX_OUTPUTS")),
  accept("small-ring", "a ring of 10", validate("ring.length < RING_SIZE")),
  accept("large-ring", "a ring of 12", validate("ring.length > RING_SIZE")),
  accept(
    "distinct-across-rings",
    "a decoy in two ordinary rings",
    validate("[shared, ...separate]", "separate"),
  ),
  cover(
    "distinct-within-ring",
    "a decoy twice in one ring",
    "UnsortedRingElements",
    validate("[shared, ...separate]", "[shared]"),
  ),
  accept(
    "sorted-ring",
    "an unsorted ring",
    validate("!isStrictlyAscending(ring.map(({ publicKey }) => publicKey))"),
  ),
  accept(
    "sorted-inputs",
    "unsorted inputs",
    validate("!isStrictlyAscending(prefix.inputs.map(({ ring }) => ring[0]!.publicKey))"),
  ),
  accept("strict-order", "two ring members with one public key", validate("key) < 0", "key) <= 0")),
  accept(
    "sorted-outputs",
    "unsorted outputs from block version 3",
    features("sortedOutputs: 3", "sortedOutputs: 4"),
  ),
  accept(
    "distinct-outputs",
    "two outputs with one public key",
    validate("hasRepeated(prefix.outputs.map(({ publicKey }) => publicKey))"),
  ),
  accept("signature-verdict", "the identity as a key image", validate("signatures[i]", "undefined")),
  accept("minimum-fee", "a fee below the minimum", validate("lessMask(u64le(fee), u64le(minimumFee)) !== 0")),
  accept("tombstone-passed", "an expired transaction", tombstone("blockIndex >= tombstoneBlock")),
  accept(
    "tombstone-far",
    "a tombstone block too far ahead",
    tombstone("tombstoneBlock > blockIndex + MAX_TOMBSTONE_BLOCKS"),
  ),
  accept("memo-required", "an output without a memo from block version 1", validate("eMemo === undefined")),
  accept("memo-forbidden", "a memo at block version 0", validate("eMemo !== undefined")),
  accept(
    "token-id-required",
    "an output without a masked token id from block version 2",
    validate("tokenIdLength !== 8"),
  ),
  accept("token-id-forbidden", "a masked token id before block version 2", validate("tokenIdLength !== 0")),
  accept("membership-count", "a surplus membership proof", validate("ring.length !== proofs.length")),
  accept(
    "root-proof-count",
    "a ring member without a root proof",
    validate("rootProofs.length !== memberCount"),
  ),
  accept(
    "root-proof-ranges",
    "a reversed range in a root proof",
    validate("requireOrderedRanges(rootProof)"),
  ),
  accept(
    "membership-leaf",
    "an invented input with another output's proof",
    membership(
      "compareBytes(packed.records.subarray(RECORD.hash, RECORD.length), txOutMerkleLeaf(txOut)) !== 0",
    ),
  ),
  accept(
    "membership-root",
    "an invented input with a proof for another root",
    membership("compareBytes(root.hash, knownRootHash) === 0", "true"),
  ),
  accept(
    "membership-index",
    "a member beyond its proof's highest index",
    membership("proof.index > proof.highestIndex"),
  ),
  accept(
    "membership-highest-index",
    "a highest index beyond the root",
    membership("proof.highestIndex > root.range.to"),
  ),
  accept(
    "membership-leaf-start",
    "a leaf that starts before its index",
    membership("view.getBigUint64(RECORD.from, true) !== index"),
  ),
  accept(
    "membership-leaf-end",
    "a leaf that ends after its index",
    membership("view.getBigUint64(RECORD.to, true) !== index"),
  ),
  accept("membership-adjacency", "a gap between proof elements", membership("isLeft === isRight")),
  accept(
    "membership-ranges",
    "a reversed range in a membership proof",
    membership("requireOrderedRanges(packed);", ""),
  ),
  accept("membership-zero", "a root that does not cover index 0", membership("root.range.from !== 0n")),
  accept("enclave-verdict", "a negative output", verdicts("rejection !== undefined")),
  accept("enclave-fee-map", "the digest of another fee map", enclave("feeMapDigest.length === 0", "true")),
  accept(
    "enclave-output-token",
    "an output in an unconfigured token",
    enclave("fields.outputTokenIds.some", "[].some"),
  ),
  cover(
    "enclave-fee-token",
    "a fee in an unconfigured token",
    "block: TokenNotYetConfigured",
    enclave("fields.feeTokenId)", "fields.feeTokenId) ?? 128n"),
  ),
  accept(
    "block-fee-token",
    "a fee in an unconfigured token",
    enclave("fields.feeTokenId)", "fields.feeTokenId) ?? 128n"),
    block("candidates.length < entries.length"),
  ),
  cover(
    "enclave-one-root",
    "root proofs from two ledgers",
    "block: InvalidLocalMembershipProof",
    enclave("commonRoot(proofs);", ""),
  ),
  accept("block-one-root", "root proofs from two ledgers", block("others.length > 0")),
  accept(
    "block-current-root",
    "a block proven against an invented ledger",
    block("rootKey(commonRoot(rootProofs)) !== rootKey(rootElement)"),
  ),
  accept(
    "block-proven-roots",
    "a transaction admitted against an invented ledger",
    validate("=> isProvenRoot(provenRoots[i], root)", "=> true"),
  ),
  accept(
    "block-tombstone",
    "a transaction that expires before its block is formed",
    enclave("validateProven(prefix, context, provenRoots)", ""),
  ),
  accept(
    "block-key-images",
    "one key image in two transactions of a block",
    block('"a key image", keyImages', '"", []'),
  ),
  accept(
    "block-output-keys",
    "one output key in two transactions of a block",
    block("outputs.map(({ publicKey }) => publicKey)", "[]"),
  ),
];
