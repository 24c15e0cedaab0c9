import { Point, type RandomBytes, Scalar, systemRandom } from "@mobilecoin-ts/curve";
import { TransactionError, type TransactionErrorCodes } from "../error.ts";
import { commit, commitUnblinded } from "../proofs/pedersen.ts";
import { proveRange } from "../proofs/range-prove.ts";
import { type BlockVersion, supports } from "../tx-out/block-version.ts";
import type { InputRing, OutputSecret } from "./input-ring.ts";
import { groupByToken } from "./ring-ct-tokens.ts";
import type { RingSigner } from "./ring-signer.ts";
import { ringSigningMessage } from "./signing-digest.ts";
import type { SignatureRctBulletproofs, TxPrefix } from "./tx.ts";

/** The parts of a transaction's signature that can be computed without spend keys (02 section 2.13). */
export interface SigningData {
  /** The message that each signable ring signs. It is longer than 32 bytes before block version 2. */
  readonly ringSigningMessage: Uint8Array;
  /** One blinding factor per ring. */
  readonly pseudoOutputBlindings: readonly Scalar[];
  /** One 32-byte compressed commitment per ring. */
  readonly pseudoOutputCommitments: readonly Uint8Array[];
  readonly rangeProofBytes: Uint8Array;
  readonly rangeProofs: readonly Uint8Array[];
  readonly pseudoOutputTokenIds: readonly bigint[];
  readonly outputTokenIds: readonly bigint[];
}

export interface SigningDataOptions {
  readonly blockVersion: BlockVersion;
  readonly prefix: TxPrefix;
  /** One ring per input, in prefix order. */
  readonly rings: readonly InputRing[];
  /** One secret per output, in prefix order. */
  readonly outputSecrets: readonly OutputSecret[];
  readonly random?: RandomBytes | undefined;
}

function ringCtError(
  code: TransactionErrorCodes["ringCt"],
  text: string,
  options: { readonly cause?: unknown; readonly data?: Readonly<Record<string, number | bigint>> } = {},
): TransactionError<"ringCt"> {
  return new TransactionError("ringCt", code, text, options);
}

/** Returns the amount that a ring spends. */
function ringAmount(ring: InputRing): OutputSecret["amount"] {
  return ring.kind === "signable" ? ring.ring.inputSecret.amount : ring.ring.pseudoOutputSecret.amount;
}

function check({ blockVersion, prefix, rings, outputSecrets }: SigningDataOptions): void {
  const { feeTokenId } = prefix;
  if (!supports(blockVersion, "maskedTokenId") && feeTokenId !== 0n) {
    throw ringCtError("TokenIdNotAllowed", `block version ${blockVersion} supports fees only in token 0`);
  }
  if (!supports(blockVersion, "mixedTransactions")) {
    const amounts = [...rings.map(ringAmount), ...outputSecrets.map(({ amount }) => amount)];
    if (amounts.some(({ tokenId }) => tokenId !== feeTokenId)) {
      throw ringCtError(
        "MixedTransactionsNotAllowed",
        `block version ${blockVersion} requires all inputs and outputs to use the fee token`,
      );
    }
    if (rings.some(({ kind }) => kind === "presigned")) {
      throw ringCtError(
        "SignedInputRulesNotAllowed",
        `block version ${blockVersion} does not support presigned rings`,
      );
    }
  }
  if (rings.length === 0) throw ringCtError("NoInputs", "there are no rings to sign");
  const signable = rings.flatMap((ring) => (ring.kind === "signable" ? [ring.ring] : []));
  const [first] = signable;
  if (first === undefined)
    throw ringCtError(
      "AllRingsPresigned",
      "all rings are presigned: at least one must sign the transaction itself",
    );
  const size = first.members.length;
  if (size === 0 || signable.some(({ members }) => members.length !== size)) {
    throw ringCtError("InvalidRingSize", "all rings must be non-empty and have the same size", {
      data: { size },
    });
  }
  if (signable.some(({ realInputIndex }) => realInputIndex >= size)) {
    throw ringCtError("IndexOutOfBounds", "a real index is out of range for its ring", { data: { size } });
  }
  if (rings.length !== prefix.inputs.length) {
    throw ringCtError(
      "ZipExact",
      `expected ${prefix.inputs.length} rings (one per input), got ${rings.length}`,
      {
        data: { rings: rings.length, inputs: prefix.inputs.length },
      },
    );
  }
}

/**
 * Returns pseudo-output blinding factors that balance the commitments. They are random for every signable ring except
 * the last, which absorbs the difference.
 */
function pseudoOutputBlindings(
  rings: readonly InputRing[],
  outputSecrets: readonly OutputSecret[],
  random: RandomBytes,
): Scalar[] {
  const lastSignable = rings.findLastIndex(({ kind }) => kind === "signable");
  const blindings = rings.map((ring, i) => {
    if (ring.kind === "presigned") return ring.ring.pseudoOutputSecret.blinding;
    return i === lastSignable ? Scalar.ZERO : Scalar.random(random);
  });
  const sum = (scalars: readonly Scalar[]): Scalar =>
    scalars.reduce((total, scalar) => total.add(scalar), Scalar.ZERO);
  blindings[lastSignable] = sum(outputSecrets.map(({ blinding }) => blinding)).subtract(sum(blindings));
  return blindings;
}

/**
 * Computes the pseudo-outputs and range proofs, which are everything that a transaction needs before its rings are
 * signed.
 *
 * As in the reference, the output secrets are not checked against the prefix. A wrong secret produces an invalid
 * transaction.
 *
 * @throws TransactionError in area `ringCt`: `TokenIdNotAllowed`, `MixedTransactionsNotAllowed`,
 * `SignedInputRulesNotAllowed`, `NoInputs`, `AllRingsPresigned`, `InvalidRingSize`, `IndexOutOfBounds`, `ZipExact`,
 * `NoCommitmentsForTokenId`, `RangeProof`, `ValueNotConserved`.
 */
export function makeSigningData(options: SigningDataOptions): SigningData {
  check(options);
  const { blockVersion, prefix, rings, outputSecrets } = options;
  const random = options.random ?? systemRandom;
  const blindings = pseudoOutputBlindings(rings, outputSecrets, random);
  const pseudoOutputs: OutputSecret[] = rings.map((ring, i) => ({
    amount: ringAmount(ring),
    blinding: blindings[i]!,
  }));
  const mixed = supports(blockVersion, "mixedTransactions");

  const committed = [...pseudoOutputs, ...outputSecrets].map(({ amount, blinding }) => ({
    ...amount,
    blinding,
  }));
  const groups = mixed
    ? groupByToken(prefix.feeTokenId, committed)
    : [{ tokenId: prefix.feeTokenId, entries: committed }];
  const proofs = groups.map(({ tokenId, entries }) => {
    if (entries.length === 0) {
      throw ringCtError("NoCommitmentsForTokenId", "no input or output uses the fee token", {
        data: { tokenId },
      });
    }
    try {
      const values = entries.map(({ value }) => value);
      return proveRange(
        values,
        entries.map(({ blinding }) => blinding),
        tokenId,
        random,
      ).proof;
    } catch (cause) {
      if (!(cause instanceof TransactionError)) throw cause;
      throw ringCtError("RangeProof", `cannot create a range proof: ${cause.message}`, { cause });
    }
  });

  const commitments = pseudoOutputs.map(({ amount, blinding }) =>
    commit(amount.value, blinding, amount.tokenId),
  );
  requireBalance(prefix, outputSecrets, commitments);

  const signedParts = {
    pseudoOutputCommitments: Point.encodeBatch(commitments),
    rangeProofBytes: mixed ? new Uint8Array(0) : proofs[0]!,
    rangeProofs: mixed ? proofs : [],
  };
  return {
    ...signedParts,
    ringSigningMessage: ringSigningMessage(blockVersion, prefix, signedParts),
    pseudoOutputBlindings: blindings,
    pseudoOutputTokenIds: mixed ? pseudoOutputs.map(({ amount }) => amount.tokenId) : [],
    outputTokenIds: mixed ? outputSecrets.map(({ amount }) => amount.tokenId) : [],
  };
}

function requireBalance(
  prefix: TxPrefix,
  outputSecrets: readonly OutputSecret[],
  pseudoOutputs: readonly Point[],
): void {
  const outputs = outputSecrets.map(({ amount, blinding }) => commit(amount.value, blinding, amount.tokenId));
  const fee = commitUnblinded(prefix.fee, prefix.feeTokenId);
  const outputSum = outputs.reduce((sum, point) => sum.add(point), fee);
  const inputSum = pseudoOutputs.reduce((sum, point) => sum.add(point), Point.IDENTITY);
  if (!outputSum.equals(inputSum))
    throw ringCtError("ValueNotConserved", "the inputs do not equal the outputs plus the fee");
}

export interface SignRingCtOptions extends SigningDataOptions {
  readonly signer: RingSigner;
}

/**
 * Signs a transaction and returns its signature (02 section 2.13).
 *
 * @throws TransactionError `Signer`, with the signer's error as the cause, or any error from `makeSigningData`.
 */
export function signRingCt(options: SignRingCtOptions): SignatureRctBulletproofs {
  return signRings(makeSigningData(options), options.rings, options.signer, options.random);
}

/**
 * Signs each signable ring using existing signing data, copies the presigned rings, and returns the complete signature.
 */
export function signRings(
  data: SigningData,
  rings: readonly InputRing[],
  signer: RingSigner,
  random: RandomBytes = systemRandom,
): SignatureRctBulletproofs {
  const ringSignatures = rings.map((ring, i) => {
    if (ring.kind === "presigned") return ring.ring.mlsag;
    try {
      return signer.sign(data.ringSigningMessage, ring.ring, data.pseudoOutputBlindings[i]!, random);
    } catch (cause) {
      if (!(cause instanceof TransactionError)) throw cause;
      throw ringCtError("Signer", `cannot sign ring ${i}: ${cause.message}`, { cause, data: { ring: i } });
    }
  });
  const { pseudoOutputCommitments, rangeProofBytes, rangeProofs, pseudoOutputTokenIds, outputTokenIds } =
    data;
  return {
    ringSignatures,
    pseudoOutputCommitments,
    rangeProofBytes,
    rangeProofs,
    pseudoOutputTokenIds,
    outputTokenIds,
  };
}
