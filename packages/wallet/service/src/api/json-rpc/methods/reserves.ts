import { equalBytes } from "@mobilecoin-ts/crypto";
import {
  type Amount,
  type SignedContingentInput,
  sciKeyImage,
  signedContingentInputCodec,
  TransactionError,
  type TxOut,
  txOutEquals,
  validateSignedContingentInput,
} from "@mobilecoin-ts/transaction";
import { WalletServiceError } from "../../../model/error.ts";
import type { LedgerReads } from "../../../model/ledger-reads.ts";
import { described, hex, omitIfUndefined, text } from "../../shared/values/results.ts";
import { method } from "../method.ts";
import { amountModel } from "../models/amounts.ts";
import { decoded } from "../models/encoded.ts";

/** The maximum size of a proof in bytes. Real proofs are about 2 KB. */
const MAX_PROOF_BYTES = 64 * 1024;

/**
 * The amount that a proof of reserve requests in exchange. A proof is technically a swap offer, but no one can hold
 * this much of a token, so the offer can never be accepted.
 */
const MAX_AMOUNT = (1n << 64n) - 1n;

interface ProofCheck {
  readonly status:
    | "valid"
    | "invalid_sci"
    | "not_proof_of_reserve_sci"
    | "tx_out_not_found_in_ledger"
    | "tx_out_mismatch";
  readonly error?: string;
  readonly txOutPublicKey?: Uint8Array;
  readonly keyImage?: Uint8Array;
  readonly amount?: Amount;
}

/** Validates a proof of reserve, running the checks in the same order as full-service. */
async function check(ledger: LedgerReads, proof: SignedContingentInput): Promise<ProofCheck> {
  try {
    validateSignedContingentInput(proof);
  } catch (error) {
    if (!(error instanceof TransactionError)) throw error;
    return { status: "invalid_sci", error: error.message };
  }
  const [output, ...others] = proof.txIn.ring;
  if (output === undefined || others.length > 0) return noProof("the ring must contain exactly one output");
  const { publicKey: txOutPublicKey } = output;
  const found = await findOutput(ledger, txOutPublicKey);
  if (found === undefined) return { status: "tx_out_not_found_in_ledger", txOutPublicKey };
  if (!txOutEquals(found, output)) return { status: "tx_out_mismatch", txOutPublicKey };
  const [required, ...additional] = proof.requiredOutputAmounts;
  const { value, tokenId } = proof.pseudoOutputAmount;
  if (required?.value !== MAX_AMOUNT || required.tokenId !== tokenId || additional.length > 0) {
    return noProof("the proof must require exactly one output, of the maximum amount in the same token");
  }
  if (proof.txIn.inputRules?.maxTombstoneBlock !== 1n) return noProof("the proof must expire at block 1");
  return { status: "valid", txOutPublicKey, keyImage: sciKeyImage(proof), amount: { value, tokenId } };
}

const noProof = (error: string): ProofCheck => ({ status: "not_proof_of_reserve_sci", error });

async function findOutput(ledger: LedgerReads, publicKey: Uint8Array): Promise<TxOut | undefined> {
  if (!ledger.isOverFog) {
    // Unlike a membership proof from Fog, a block authenticates even the newest outputs.
    const index = await ledger.blockOfTxOut(publicKey);
    const outputs = index === undefined ? [] : (await ledger.blockOutputs(index)).outputs;
    return outputs.find((txOut) => equalBytes(txOut.publicKey, publicKey));
  }
  try {
    const [found] = await ledger.proofs([publicKey]);
    return found?.txOut;
  } catch (error) {
    if (error instanceof WalletServiceError && error.code === "TxoNotFound") return undefined;
    throw error;
  }
}

export const reserveMethods = [
  method("validate_proof_of_reserve_sci", "read", {
    summary: "Validates a proof of reserve, and returns the amount of its output.",
    params: {
      sciProto: decoded(signedContingentInputCodec, MAX_PROOF_BYTES).describe(
        "The proof as a `SignedContingentInput` protobuf message, in hex.",
      ),
    },
    result: {
      status: described(
        text,
        "`valid` if the signer owns an output in the ledger, which may since have been spent. Otherwise `invalid_sci`, `not_proof_of_reserve_sci`, `tx_out_not_found_in_ledger` or `tx_out_mismatch`.",
      ),
      txOutPublicKey: described(
        omitIfUndefined(hex),
        "The output's public key, in hex. Absent if the result has an `error`.",
      ),
      keyImage: described(
        omitIfUndefined(hex),
        "The key image in hex, with which to check whether the output is spent. Present only if the proof is valid.",
      ),
      amount: described(
        omitIfUndefined(amountModel),
        "The output's value in smallest units, and its token. Present only if the proof is valid.",
      ),
      error: described(
        omitIfUndefined(text),
        "The reason for the status `invalid_sci` or `not_proof_of_reserve_sci`. Absent otherwise.",
      ),
    },
    run: ({ engine }, { sciProto }) => check(engine.ledger, sciProto),
  }),
];
