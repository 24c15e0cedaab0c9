/**
 * The dishonest signer. It checks nothing, and computes every commitment, proof and signature from the draft as it is, so
 * the only defect in the result is the one that a forgery put into the draft.
 *
 * It shares the verifier's digests and challenges, so a field that they stop covering can be changed after signing. It
 * does not share the table of block version features or the grouping by token, so mistakes in those do not cancel out.
 */
import { onetimeHashToPoint, u64le } from "@mobilecoin-ts/crypto";
import { ringStepPublic, Scalar } from "@mobilecoin-ts/curve";
import type {
  InputRules,
  Tx,
  TxOut,
  TxOutMembershipElement,
  TxOutMembershipProof,
  ValidationCandidate,
} from "@mobilecoin-ts/transaction";
import type { RingMLSAG } from "@mobilecoin-ts/transaction/proofs";
import { MerkleTree } from "../../../packages/protocol/ledger/src/merkle-tree.ts";
import { sum, toScalar } from "../../../packages/protocol/transaction/src/proofs/public-scalars.ts";
import { ringChallenge } from "../../../packages/protocol/transaction/src/proofs/ring-challenge.ts";
import { ringSigningMessage } from "../../../packages/protocol/transaction/src/tx/signing-digest.ts";
import {
  type SignatureRctBulletproofs,
  txInSignedDigest,
} from "../../../packages/protocol/transaction/src/tx/tx.ts";
import { blockVersion } from "../../../packages/protocol/transaction/src/tx-out/block-version.ts";
import { amountSharedSecret } from "../../../packages/protocol/transaction/src/tx-out/masked-amount.ts";
import { txOutMerkleLeaf } from "../../../packages/protocol/transaction/src/tx-out/tx-out.ts";
import {
  BLOCK_INDEX,
  type Draft,
  deriveSecrets,
  FEES,
  type Input,
  listPublicKeys,
  type Offer,
  type Output,
} from "./draft.ts";
import { commitTo, deriveScalar, memoize, multiplyBase, type Opening } from "./openings.ts";
import { forgeRangeProof } from "./range-prover.ts";

/** A transaction, with everything that the host supplies to admit it and to form its block. */
export interface Submission extends ValidationCandidate {
  readonly block: {
    readonly index: bigint;
    readonly rootElement: TxOutMembershipElement;
    readonly rootProofs: readonly TxOutMembershipProof[];
  };
}

const deriveTargetKey = memoize((privateKey: bigint) => {
  const point = multiplyBase(privateKey);
  const bytes = point.encode();
  return { point, bytes, hashed: onetimeHashToPoint(bytes) };
});

/** Encodes an output. It always uses version 2 masks, because validators unmask only version 2 amounts. */
export function encodeOutput(output: Output, version: number): TxOut {
  const { valueMask, tokenIdMask } = deriveSecrets(output.id);
  return {
    maskedAmount: {
      version: version >= 3 ? 2 : 1,
      commitment: commitTo(output.amount).bytes,
      maskedValue: BigInt.asUintN(64, output.amount.value) ^ valueMask,
      maskedTokenId: version >= 2 ? u64le(output.amount.tokenId ^ tokenIdMask) : new Uint8Array(0),
      ...output.maskedFields,
    },
    targetKey: deriveTargetKey(output.privateKey).bytes,
    publicKey: listPublicKeys()[output.rank]!,
    eFogHint: new Uint8Array(84).fill(output.id),
    eMemo: version >= 1 ? new Uint8Array(66).fill(output.id) : undefined,
    ...output.fields,
  };
}

function encodeOffer(offer: Offer, version: number): InputRules {
  const reveal = (output: Output) => ({
    txOut: encodeOutput(output, version),
    amountSharedSecret: amountSharedSecret(deriveSecrets(output.id).sharedSecret),
    ...output.revealedFields,
  });
  return {
    requiredOutputs: offer.required.map((output) => encodeOutput(output, version)),
    maxTombstoneBlock: offer.maxTombstone,
    partialFillOutputs: offer.partial.map(reveal),
    partialFillChange: offer.change && reveal(offer.change),
    minPartialFillValue: offer.minimumFill,
  };
}

/** Builds a ledger in which the outputs start at index 1, and are all in the left half of the tree. */
const buildLedger = memoize((outputs: readonly Output[], version: number) => {
  const leaves = [
    new Uint8Array(32),
    ...outputs.map((output) => txOutMerkleLeaf(encodeOutput(output, version))),
  ];
  const tree = MerkleTree.of([...leaves, ...leaves.map((_, i) => new Uint8Array(32).fill(i))]);
  return {
    proofs: outputs.map((_, i) => tree.proof(BigInt(i + 1))),
    rootProof: tree.proof(tree.leafCount - 1n),
    rootElement: tree.rootElement(),
  };
});

/** Balances the blinding factors, and returns the openings of the pseudo-outputs followed by those of the outputs. */
export function balanceOpenings({ inputs, outputs, surplusPseudoOutputs, blindingError }: Draft): Opening[] {
  const pseudoOutputs = [...inputs.map(({ pseudoOutput }) => pseudoOutput), ...surplusPseudoOutputs];
  const amounts = outputs.map(({ amount }) => amount);
  const total = (openings: Opening[]) => sum(openings.map(({ blinding }) => blinding));
  const last = pseudoOutputs.at(-1);
  if (last !== undefined) last.blinding += total(amounts) - total(pseudoOutputs) + blindingError;
  return [...pseudoOutputs, ...amounts];
}

function proveAmounts(draft: Draft): SignatureRctBulletproofs {
  const openings = balanceOpenings(draft);
  const isPerToken = draft.variant.version >= 3;
  const declared = openings.map((opening) =>
    isPerToken ? (opening.declaredTokenId ?? opening.tokenId) : draft.feeTokenId,
  );
  const proofs = [...new Set([draft.feeTokenId, ...declared])]
    .sort((a, b) => (a < b ? -1 : 1))
    .map((tokenId) => {
      const group = openings.filter((_, i) => declared[i] === tokenId);
      if (group.length === 0) return new Uint8Array(0);
      const { proof } = forgeRangeProof(tokenId, group, draft.rangeCheats.get(tokenId) ?? {});
      return tokenId === draft.output.amount.tokenId ? (draft.editRangeProof?.(proof) ?? proof) : proof;
    });
  const firstOutput = openings.length - draft.outputs.length;
  const signature = {
    ringSignatures: [],
    pseudoOutputCommitments: openings.slice(0, firstOutput).map((opening) => commitTo(opening).bytes),
    rangeProofBytes: isPerToken ? new Uint8Array(0) : proofs[0]!,
    rangeProofs: isPerToken ? proofs : [],
    pseudoOutputTokenIds: isPerToken ? declared.slice(0, firstOutput) : [],
    outputTokenIds: isPerToken ? declared.slice(firstOutput) : [],
  };
  return { ...signature, ...draft.editSignature?.(signature) };
}

/** Signs a ring (02 section 2.11). A wrong key, key image or amount breaks only the real member's `L0`, `R0` or `L1`, respectively. */
function signInput(input: Input, message: Uint8Array): RingMLSAG {
  const { ring, realIndex, pseudoOutput } = input;
  const real = ring[realIndex]!;
  const key = input.signingKey ?? real.privateKey;
  const image = deriveTargetKey(real.privateKey).hashed.multiplyPublic(toScalar(input.imageKey ?? key));
  const keyImage = input.encodeImage?.(image.encode()) ?? image.encode();
  const hash = ringChallenge(message, input.hashedImage ?? keyImage);
  const responses = Array.from({ length: 2 * ring.length }, (_, i) =>
    toScalar(deriveScalar(`response ${i}`)),
  );
  const commitment = commitTo(pseudoOutput).point;
  // With a challenge of zero, the real member's responses act as the nonces.
  let challenge = Scalar.ZERO;
  let cZero = challenge;
  for (let step = 0; step < ring.length; step++) {
    const i = (realIndex + step) % ring.length;
    const { point, hashed } = deriveTargetKey(ring[i]!.privateKey);
    const difference = commitment.subtract(commitTo(ring[i]!.amount).point);
    challenge = hash(
      ringStepPublic(challenge, responses[2 * i]!, responses[2 * i + 1]!, point, hashed, image, difference),
    );
    if (i === ring.length - 1) cZero = challenge;
  }
  for (const [row, secret] of [key, pseudoOutput.blinding - real.amount.blinding].entries()) {
    const at = 2 * realIndex + row;
    responses[at] = responses[at]!.subtract(challenge.multiply(toScalar(secret)));
  }
  const encoded = responses.map((response) => response.toBytes());
  return { cZero: cZero.toBytes(), responses: input.editResponses?.(encoded) ?? encoded, keyImage };
}

/** Proves and signs a draft, against a ledger that is built from its ring members. */
export function signDraft(draft: Draft): Submission {
  const version = blockVersion(draft.variant.version);
  const members = [...new Set(draft.inputs.flatMap(({ ring }) => ring))];
  const ledger = buildLedger(
    members.map((member) => member.inLedger ?? member),
    version,
  );
  const invented = buildLedger(members, version);
  const inputs = draft.inputs.map(({ ring, offer, editProofs }) => {
    const proofs = ring.map((member) => {
      const proof = (member.hasInventedProof ? invented : ledger).proofs[
        members.indexOf(member.provenAs ?? member)
      ]!;
      return member.editProof?.(proof) ?? proof;
    });
    return {
      ring: ring.map((member) => encodeOutput(member, version)),
      proofs: editProofs?.(proofs) ?? proofs,
      inputRules: offer && encodeOffer(offer, version),
    };
  });
  const { fee, feeTokenId, feeMapDigest } = draft;
  const outputs = draft.outputs.map((output) => encodeOutput(output, version));
  const prefix = { inputs, outputs, fee, feeTokenId, tombstoneBlock: draft.tombstone };
  const unsigned: Tx = { prefix, signature: proveAmounts(draft), feeMapDigest };
  const signed = draft.editSigned?.(unsigned) ?? unsigned;
  const message = ringSigningMessage(version, signed.prefix, signed.signature);
  const rings = draft.inputs.map((input, i) =>
    signInput(input, input.chooseMessage?.(unsigned, inputs[i]!) ?? txInSignedDigest(inputs[i]!) ?? message),
  );
  const signature = { ...unsigned.signature, ringSignatures: draft.editRingSignatures?.(rings) ?? rings };
  const trueRoots = inputs.flatMap(({ ring, proofs }) =>
    proofs.slice(0, ring.length).map(() => ledger.rootProof),
  );
  const rootProofs = draft.editRootProofs?.(trueRoots, invented.rootProof) ?? trueRoots;
  return {
    tx: { prefix, signature, feeMapDigest },
    context: {
      blockIndex: BLOCK_INDEX,
      blockVersion: version,
      rootProofs,
      minimumFee: FEES.get(feeTokenId) ?? 0n,
    },
    block: {
      index: draft.formedAt,
      rootElement: ledger.rootElement,
      rootProofs: draft.reusesRootProofs ? rootProofs : trueRoots,
    },
  };
}
