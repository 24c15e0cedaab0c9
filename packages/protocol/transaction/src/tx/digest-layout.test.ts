import { bytesToHex, digest32, Transcript, u64le, utf8 } from "@mobilecoin-ts/crypto";
import { expect, test } from "vitest";
import { inputRulesDigest } from "./input-rules.ts";
import { membershipProofDigestible } from "./membership-proof.ts";
import { extendedMessageDigest } from "./signing-digest.ts";
import { type Tx, txHash, txPrefixHash } from "./tx.ts";

/** These digests are computed step by step from 02 sections 1.2, 2.9.1 and 2.10, independently of the schemas. */
class Steps {
  readonly #transcript: Transcript;

  constructor(label: string) {
    this.#transcript = new Transcript(label);
  }

  prim(context: string, type: string, data: Uint8Array): this {
    this.#transcript.append(context, utf8("prim"));
    this.#transcript.append(type, data);
    return this;
  }

  seq(context: string, count: bigint): this {
    this.#transcript.append(context, utf8("seq"));
    this.#transcript.append("len", u64le(count));
    return this;
  }

  begin(context: string, name: string): this {
    return this.#edge(context, "agg", name);
  }

  end(context: string, name: string): this {
    return this.#edge(context, "agg-end", name);
  }

  digest(): string {
    return bytesToHex(this.#transcript.challenge("digest32", 32));
  }

  #edge(context: string, kind: string, name: string): this {
    this.#transcript.append(context, utf8(kind));
    this.#transcript.append("name", utf8(name));
    return this;
  }
}

const NO_BYTES = new Uint8Array(0);
const tx: Tx = {
  prefix: { inputs: [], outputs: [], fee: 0n, feeTokenId: 0n, tombstoneBlock: 0n },
  signature: {
    ringSignatures: [],
    pseudoOutputCommitments: [],
    rangeProofBytes: NO_BYTES,
    rangeProofs: [],
    pseudoOutputTokenIds: [],
    outputTokenIds: [],
  },
  feeMapDigest: NO_BYTES,
};

test("a prefix always hashes its fee and tombstone block, but omits a fee token id of 0", () => {
  const expected = (feeTokenId?: bigint): string => {
    const steps = new Steps("digestible")
      .begin("mobilecoin-tx-prefix", "TxPrefix")
      .prim("fee", "uint", u64le(0n))
      .prim("tombstone_block", "uint", u64le(0n));
    if (feeTokenId !== undefined) steps.prim("fee_token_id", "uint", u64le(feeTokenId));
    return steps.end("mobilecoin-tx-prefix", "TxPrefix").digest();
  };
  expect(bytesToHex(txPrefixHash(tx.prefix))).toBe(expected());
  expect(bytesToHex(txPrefixHash({ ...tx.prefix, feeTokenId: 5n }))).toBe(expected(5n));
});

test("a transaction hashes its single range proof even if it is empty, but omits other empty fields", () => {
  const expected = new Steps("digestible")
    .begin("mobilecoin-tx", "Tx")
    .begin("prefix", "TxPrefix")
    .prim("fee", "uint", u64le(0n))
    .prim("tombstone_block", "uint", u64le(0n))
    .end("prefix", "TxPrefix")
    .begin("signature", "SignatureRctBulletproofs")
    .prim("range_proof_bytes", "bytes", NO_BYTES)
    .end("signature", "SignatureRctBulletproofs")
    .end("mobilecoin-tx", "Tx")
    .digest();
  expect(bytesToHex(txHash(tx))).toBe(expected);
});

test("an extended message omits the single range proof if it is empty", () => {
  const prefixHash = new Uint8Array(32).fill(1);
  const commitment = new Uint8Array(32).fill(2);
  const proof = Uint8Array.of(3, 4);
  const start = (): Steps =>
    new Steps("mc_extended_message")
      .prim("message", "bytes", prefixHash)
      .seq("pseudo_output_commitments", 1n)
      .prim("", "ristretto", commitment);
  const digest = (changes: Partial<Tx["signature"]>): string =>
    bytesToHex(
      extendedMessageDigest(prefixHash, {
        ...tx.signature,
        pseudoOutputCommitments: [commitment],
        ...changes,
      }),
    );
  expect(digest({})).toBe(start().digest());
  expect(digest({ rangeProofBytes: proof })).toBe(start().prim("range_proof_bytes", "bytes", proof).digest());
  expect(digest({ rangeProofs: [proof, NO_BYTES] })).toBe(
    start().seq("range_proofs", 2n).prim("", "bytes", proof).prim("", "bytes", NO_BYTES).digest(),
  );
});

test("a membership proof hashes its indices and each element's range and hash", () => {
  const hash = new Uint8Array(32).fill(5);
  const proof = { index: 1n, highestIndex: 2n, elements: [{ range: { from: 3n, to: 4n }, hash }] };
  const expected = new Steps("digestible")
    .begin("test", "TxOutMembershipProof")
    .prim("index", "uint", u64le(1n))
    .prim("highest_index", "uint", u64le(2n))
    .seq("elements", 1n)
    .begin("", "TxOutMembershipElement")
    .begin("range", "Range")
    .prim("from", "uint", u64le(3n))
    .prim("to", "uint", u64le(4n))
    .end("range", "Range")
    .prim("hash", "bytes", hash)
    .end("", "TxOutMembershipElement")
    .end("test", "TxOutMembershipProof")
    .digest();
  expect(bytesToHex(digest32("test", membershipProofDigestible, proof))).toBe(expected);
});

test("input rules hash the partial fill change and its secret", () => {
  const fill = (value: number, length = 32) => new Uint8Array(length).fill(value);
  const txOut = {
    maskedAmount: undefined,
    targetKey: fill(1),
    publicKey: fill(2),
    eFogHint: fill(3, 84),
    eMemo: undefined,
  };
  const rules = {
    requiredOutputs: [],
    maxTombstoneBlock: 5n,
    partialFillOutputs: [],
    partialFillChange: { txOut, amountSharedSecret: fill(4) },
    minPartialFillValue: 6n,
  };
  const expected = new Steps("digestible")
    .begin("mc-input-rules", "InputRules")
    .prim("max_tombstone_block", "uint", u64le(5n))
    .begin("partial_fill_change", "RevealedTxOut")
    .begin("tx_out", "TxOut")
    .prim("target_key", "ristretto", fill(1))
    .prim("public_key", "ristretto", fill(2))
    .prim("e_fog_hint", "bytes", fill(3, 84))
    .end("tx_out", "TxOut")
    .prim("amount_shared_secret", "bytes", fill(4))
    .end("partial_fill_change", "RevealedTxOut")
    .prim("min_partial_fill_value", "uint", u64le(6n))
    .end("mc-input-rules", "InputRules")
    .digest();
  expect(bytesToHex(inputRulesDigest(rules))).toBe(expected);
});
