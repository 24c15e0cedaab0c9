import {
  CryptoError,
  compareBytes,
  decodeEd25519SignatureDer,
  decodePem,
  ED25519_SIGNATURE_LENGTH,
  ed25519Sign,
  equalBytes,
  hexToBytes,
} from "@mobilecoin-ts/crypto";
import {
  externallyTagged,
  formatJson,
  type ParseOptions,
  readJson,
  type Shape,
  withoutBlanks,
} from "@mobilecoin-ts/documents";
import { mintConfigTxPrefixHash, mintTxPrefixHash } from "@mobilecoin-ts/transaction";
import { withConsensusErrors } from "../document/errors.ts";
import { ConsensusError } from "../error.ts";
import type { ConsensusValue } from "../messages/consensus-value.ts";
import { mintConfigTxShape, mintTxShape } from "../messages/mint-schemas.ts";

/** A mint or mint configuration transaction. Several parties may sign it before it is submitted to a node. */
export type MintTransaction = Extract<ConsensusValue, { readonly kind: "mintConfigTx" | "mintTx" }>;

const mintTransactionShape: Shape<MintTransaction> = externallyTagged<MintTransaction>([
  {
    name: "MintConfigTx",
    read: (payload) => ({ kind: "mintConfigTx", tx: mintConfigTxShape.read(payload) }),
    write: (value) => (value.kind === "mintConfigTx" ? mintConfigTxShape.write(value.tx) : undefined),
  },
  {
    name: "MintTx",
    read: (payload) => ({ kind: "mintTx", tx: mintTxShape.read(payload) }),
    write: (value) => (value.kind === "mintTx" ? mintTxShape.write(value.tx) : undefined),
  },
]);

/**
 * Parses a transaction file (04 section 2.16).
 *
 * @throws ConsensusError `Malformed`, `InvalidField`, `LimitExceeded`
 */
export function parseMintTransaction(json: string, options: ParseOptions = {}): MintTransaction {
  return withConsensusErrors(() => readJson(json, mintTransactionShape, options));
}

/** Serializes a transaction as a JSON transaction file, with bytes and keys as arrays of numbers. */
export function formatMintTransaction(transaction: MintTransaction): string {
  return formatJson(mintTransactionShape.write(transaction));
}

/** Returns the 32-byte hash that the transaction's signers sign. */
export function mintTransactionHash(transaction: MintTransaction): Uint8Array {
  return transaction.kind === "mintTx"
    ? mintTxPrefixHash(transaction.tx.prefix)
    : mintConfigTxPrefixHash(transaction.tx.prefix);
}

/** Returns the transaction with the signatures (64 bytes each) added, deduplicated and sorted in ascending order. */
export function withSignatures(
  transaction: MintTransaction,
  signatures: readonly Uint8Array[],
): MintTransaction {
  const sorted = [...transaction.tx.signature, ...signatures].sort(compareBytes);
  const signature = sorted.filter((bytes, i) => i === 0 || !equalBytes(bytes, sorted[i - 1]!));
  // Handle each kind separately, because spreading the union would lose the link between kind and prefix type.
  return transaction.kind === "mintTx"
    ? { kind: "mintTx", tx: { ...transaction.tx, signature } }
    : { kind: "mintConfigTx", tx: { ...transaction.tx, signature } };
}

/** Signs the transaction with a private key (32 bytes) and returns it with the signature added. */
export function signMintTransaction(transaction: MintTransaction, seed: Uint8Array): MintTransaction {
  return withSignatures(transaction, [ed25519Sign(seed, mintTransactionHash(transaction))]);
}

/**
 * Merges separately signed copies of a transaction into one that has all of their signatures.
 *
 * @throws ConsensusError `DifferentTransactions`, `MissingSignature` (no copy is signed)
 */
export function mergeMintTransactions(
  first: MintTransaction,
  ...others: readonly MintTransaction[]
): MintTransaction {
  const hash = mintTransactionHash(first);
  for (const other of others) {
    if (other.kind === first.kind && equalBytes(mintTransactionHash(other), hash)) continue;
    throw new ConsensusError(
      "DifferentTransactions",
      "cannot merge signatures: the files contain different transactions; submit them separately",
    );
  }
  const merged = withSignatures(
    first,
    others.flatMap(({ tx }) => tx.signature),
  );
  if (merged.tx.signature.length > 0) return merged;
  throw new ConsensusError(
    "MissingSignature",
    "the transaction has no signatures, so nodes would reject it; sign it first",
  );
}

const INVALID_SIGNATURE_MESSAGE = "invalid signature: expected 128 hex digits or PEM";

/**
 * Parses a 64-byte signature from 128 hex digits or from PEM. The PEM may contain DER under the label SIGNATURE, or the
 * raw signature under any label, as hardware key tools write it (04 section 2.16).
 *
 * @throws ConsensusError `InvalidField`
 */
export function parseSignature(text: string): Uint8Array {
  const hex = withoutBlanks(text);
  if (/^[0-9a-fA-F]{128}$/.test(hex)) return hexToBytes(hex);
  try {
    const isLabelled = text.includes("BEGIN SIGNATURE-");
    const bytes = decodePem(isLabelled ? "SIGNATURE" : undefined, text);
    if (bytes.length === ED25519_SIGNATURE_LENGTH) return bytes;
    if (isLabelled) return decodeEd25519SignatureDer(bytes);
  } catch (cause) {
    if (!(cause instanceof CryptoError)) throw cause;
    throw new ConsensusError("InvalidField", INVALID_SIGNATURE_MESSAGE, cause);
  }
  throw new ConsensusError("InvalidField", INVALID_SIGNATURE_MESSAGE);
}
