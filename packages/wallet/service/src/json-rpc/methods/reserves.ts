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
import { WalletServiceError } from "../../engine/error.ts";
import type { LedgerReads } from "../../engine/ledger-reads.ts";
import { method } from "../method.ts";
import { amountModel } from "../models/amounts.ts";
import { decoded } from "../models/encoded.ts";
import { hex, text, whereKnown } from "../values/results.ts";

/** Longest proof that is read, bytes; real ones have some 2 KB. */
const MAX_PROOF_BYTES = 64 * 1024;

/** More of a token than there can be, so that nobody can take the offer that a proof is. */
const MOST = (1n << 64n) - 1n;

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

/** In the order in which full-service looks at it. */
async function check(ledger: LedgerReads, proof: SignedContingentInput): Promise<ProofCheck> {
  try {
    validateSignedContingentInput(proof);
  } catch (error) {
    if (!(error instanceof TransactionError)) throw error;
    return { status: "invalid_sci", error: error.message };
  }
  const [output, ...others] = proof.txIn.ring;
  if (output === undefined || others.length > 0) return noProof("it does not say which output it is");
  const { publicKey: txOutPublicKey } = output;
  const found = await findOutput(ledger, txOutPublicKey);
  if (found === undefined) return { status: "tx_out_not_found_in_ledger", txOutPublicKey };
  if (!txOutEquals(found, output)) return { status: "tx_out_mismatch", txOutPublicKey };
  const [required, ...further] = proof.requiredOutputAmounts;
  const { value, tokenId } = proof.pseudoOutputAmount;
  if (required?.value !== MOST || required.tokenId !== tokenId || further.length > 0) {
    return noProof("it asks for something that somebody could pay");
  }
  if (proof.txIn.inputRules?.maxTombstoneBlock !== 1n) return noProof("it does not expire in block 1");
  return { status: "valid", txOutPublicKey, keyImage: sciKeyImage(proof), amount: { value, tokenId } };
}

const noProof = (error: string): ProofCheck => ({ status: "not_proof_of_reserve_sci", error });

async function findOutput(ledger: LedgerReads, publicKey: Uint8Array): Promise<TxOut | undefined> {
  try {
    const [found] = await ledger.proofs([publicKey]);
    return found?.txOut;
  } catch (error) {
    if (error instanceof WalletServiceError && error.code === "TxoNotFound") return undefined;
    throw error;
  }
}

export const reserveMethods = [
  method("validate_proof_of_reserve_sci", {
    summary: "Validates a proof of reserve, and returns the amount of its output.",
    params: { sciProto: decoded(signedContingentInputCodec, MAX_PROOF_BYTES) },
    result: {
      status: text,
      txOutPublicKey: whereKnown(hex),
      keyImage: whereKnown(hex),
      amount: whereKnown(amountModel),
      error: whereKnown(text),
    },
    async run({ engine }, { sciProto }) {
      const { status, txOutPublicKey, keyImage, amount, error } = await check(engine.ledger, sciProto);
      return { status, txOutPublicKey, keyImage, amount, error };
    },
  }),
];
