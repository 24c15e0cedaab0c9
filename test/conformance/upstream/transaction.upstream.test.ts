import { AccountKey } from "@mobilecoin-ts/account";
import {
  blockVersion,
  confirmationNumber,
  impliedMerkleRoot,
  isMembershipProofValid,
  keyImageOf,
  keyImagesOf,
  matchViewKey,
  recoverOnetimePrivateKey,
  type SignatureRctBulletproofs,
  TransactionError,
  type Tx,
  type TxOut,
  type TxPrefix,
  txCodec,
  txOutCodec,
  verifyRingCt,
} from "@mobilecoin-ts/transaction";
import { describe, expect, test } from "vitest";
import { findAcceptedFlips, flipBit } from "./bit-flips.ts";
import { readSignerExample } from "./signer-example.ts";

const { mnemonic, proposal } = readSignerExample();
const tx = txCodec.decode(proposal.tx_proto);
const input = tx.prefix.inputs[0]!;

function verify({ prefix, signature }: Tx, version = 3): void {
  verifyRingCt({ blockVersion: blockVersion(version), prefix, signature });
}

describe("A transaction that the Rust wallet signed at block version 3 verifies, and altered copies are rejected", () => {
  const [spent] = proposal.input_txos;
  const [payload] = proposal.payload_txos;
  const [change] = proposal.change_txos;
  const account = AccountKey.fromMnemonic(mnemonic);

  function open(encoded: Uint8Array) {
    const match = matchViewKey(txOutCodec.decode(encoded), account.viewPrivateKey);
    if (!match.matches) throw new Error("the output does not belong to the signer's account");
    return match;
  }

  test("decodes to the published values, and encodes to the same bytes", () => {
    const { inputs, outputs, fee, feeTokenId, tombstoneBlock } = tx.prefix;
    expect({ value: fee, tokenId: feeTokenId }).toEqual(proposal.fee_amount);
    expect(tombstoneBlock).toBe(proposal.tombstone_block_index);
    expect(inputs).toHaveLength(1);
    expect(input.ring.map((member) => txOutCodec.encode(member))).toContainEqual(spent.tx_out_proto);
    expect(outputs).toHaveLength(2);
    expect(outputs.map((output) => txOutCodec.encode(output))).toEqual(
      expect.arrayContaining([payload.tx_out_proto, change.tx_out_proto]),
    );
    expect(txCodec.encode(tx)).toEqual(proposal.tx_proto);
  });

  test("verifies at block version 3, and not at earlier versions", () => {
    expect(() => verify(tx)).not.toThrow();
    for (const version of [0, 1, 2]) expect(() => verify(tx, version)).toThrow(TransactionError);
  });

  test("the signer's mnemonic yields the input's amount and key image", () => {
    const { amount, sharedSecret } = open(spent.tx_out_proto);
    expect(amount).toMatchObject(spent.amount);
    const spendKey = account.subaddressSpendPrivateKey(spent.subaddress_index);
    expect(keyImageOf(recoverOnetimePrivateKey(sharedSecret, spendKey))).toEqual(spent.key_image);
    expect(keyImagesOf(tx.signature)).toEqual([spent.key_image]);
  });

  test("the signer's mnemonic yields the change's amount and confirmation number", () => {
    const { amount, sharedSecret } = open(change.tx_out_proto);
    expect(amount).toMatchObject(change.amount);
    expect(confirmationNumber(sharedSecret)).toEqual(change.confirmation_number);
  });

  const withPrefix = (fields: Partial<TxPrefix>): Tx => ({ ...tx, prefix: { ...tx.prefix, ...fields } });
  const withSignature = (fields: Partial<SignatureRctBulletproofs>): Tx => ({
    ...tx,
    signature: { ...tx.signature, ...fields },
  });
  const alterMemos = (outputs: readonly TxOut[]) =>
    outputs.map((output) => ({ ...output, eMemo: output.eMemo && flipBit(output.eMemo) }));
  const ring = tx.signature.ringSignatures[0]!;
  // A valid point, so that the rejection does not come from decoding.
  const otherPoint = input.ring[0]!.targetKey;

  test.each([
    ["fee", "ValueNotConserved", withPrefix({ fee: tx.prefix.fee + 1n })],
    ["tombstone block", "RingSignature", withPrefix({ tombstoneBlock: tx.prefix.tombstoneBlock + 1n })],
    ["output memo", "RingSignature", withPrefix({ outputs: alterMemos(tx.prefix.outputs) })],
    [
      "ring member",
      "RingSignature",
      withPrefix({
        inputs: [{ ...input, ring: input.ring.with(1, { ...input.ring[1]!, targetKey: otherPoint }) }],
      }),
    ],
    ["key image", "RingSignature", withSignature({ ringSignatures: [{ ...ring, keyImage: otherPoint }] })],
    [
      "response",
      "RingSignature",
      withSignature({ ringSignatures: [{ ...ring, responses: ring.responses.with(0, ring.responses[1]!) }] }),
    ],
    [
      "range proof",
      "RangeProof",
      withSignature({ rangeProofs: tx.signature.rangeProofs.map((proof) => flipBit(proof, 128)) }),
    ],
    ["pseudo-output", "RangeProof", withSignature({ pseudoOutputCommitments: [otherPoint] })],
  ])("an altered %s is rejected with %s", (_, code, altered) => {
    expect(() => verify(altered)).toThrow(expect.objectContaining({ area: "ringCt", code }));
  });

  test("a flipped bit in every 199th byte of the signed data is rejected", () => {
    const isValid = (bytes: Uint8Array) => {
      verify(txCodec.decode(bytes));
      return true;
    };
    // The fee map digest is not signed.
    const signed = txCodec.encode({ ...tx, feeMapDigest: new Uint8Array() });
    expect(findAcceptedFlips(signed, isValid, 199)).toEqual([]);
  });
});

describe("The 11 membership proofs in the transaction that Rust signed lead from their ring members to one Merkle root", () => {
  const root = impliedMerkleRoot(input.proofs[0]!).hash;

  test("each proof is valid for its own ring member", () => {
    expect(input.ring).toHaveLength(11);
    expect(new Set(input.proofs.map(({ index }) => index)).size).toBe(11);
    for (const [i, member] of input.ring.entries()) {
      expect(isMembershipProofValid(member, input.proofs[i]!, root)).toBe(true);
    }
  });

  test("each proof is rejected for another ring member or another root", () => {
    for (const [i, proof] of input.proofs.entries()) {
      expect(() => isMembershipProofValid(input.ring.at(i - 1)!, proof, root)).toThrow(TransactionError);
      expect(isMembershipProofValid(input.ring[i]!, proof, flipBit(root))).toBe(false);
    }
  });

  test("a proof is rejected if any of its hashes is altered", () => {
    const proof = input.proofs[0]!;
    for (const [i, element] of proof.elements.entries()) {
      const isValid = (hash: Uint8Array) =>
        isMembershipProofValid(
          input.ring[0]!,
          { ...proof, elements: proof.elements.with(i, { ...element, hash }) },
          root,
        );
      expect(findAcceptedFlips(element.hash, isValid, 7)).toEqual([]);
    }
  });
});
