import { countElements, decodePackedTx, type Tx, txCodec } from "@mobilecoin-ts/transaction";
import { type Codec, f, mapped, message, WireError } from "@mobilecoin-ts/wire";
import { ConsensusError } from "../error.ts";

/**
 * The maximum size of an encoded transaction in bytes. The largest valid transaction, with 16 inputs and 16 outputs, is
 * about 400 KiB.
 */
export const MAX_TX_BYTES = 1024 * 1024;

/**
 * The maximum number of elements decoded per list. The stricter protocol limits are enforced later, during validation.
 */
const MAX_ELEMENTS = 16_384;

/**
 * The maximum number of nested messages decoded per transaction. The largest valid transaction has about 40,000 nested
 * messages: 7 per output and 3 per hash.
 */
const MAX_MESSAGES = 60_000;

/** The maximum number of transactions in a peer message. */
const MAX_TXS_PER_MESSAGE = 5_000;

/** Upper bounds on the encoded size of each part of a transaction, in bytes. */
const BOUND = { tx: 1024, txOut: 400, proof: 40, element: 80, ring: 200, scalar: 40 } as const;

const LIMITS = { maxBytes: MAX_TX_BYTES, maxElements: MAX_ELEMENTS, maxMessages: MAX_MESSAGES };

/** The reference decodes 100 levels, and a relayed transaction is nested in a list. Only unknown groups can be this deep. */
const RELAY_LIMITS = { ...LIMITS, maxDepth: 99 };

/** Decodes an untrusted transaction. @throws ConsensusError `Serialization` */
export function decodeTx(bytes: Uint8Array): Tx {
  return decoded(() => decodePackedTx(bytes, LIMITS));
}

/**
 * Decodes a proposed transaction. If its bytes must not be stored and relayed, because they have much extra data or a
 * reference peer could not decode them, it also returns a new encoding.
 *
 * @throws ConsensusError `Serialization`
 */
export function decodeProposedTx(bytes: Uint8Array): { tx: Tx; replacement: Uint8Array | undefined } {
  const relayable = decoded(() => decodeIfRelayable(bytes));
  const tx = relayable ?? decodeTx(bytes);
  if (relayable !== undefined && bytes.length <= sizeBound(tx)) return { tx, replacement: undefined };
  // Encoding writes the required fields that the sender omitted, so the result can be longer and have more messages.
  const encoded = txCodec.encode(tx);
  if (relayable !== undefined && encoded.length > bytes.length) return { tx, replacement: undefined };
  // Reject the transaction here, because a decoding error during validation would fail its whole batch.
  decodeTx(encoded);
  return { tx, replacement: encoded };
}

function decodeIfRelayable(bytes: Uint8Array): Tx | undefined {
  try {
    return decodePackedTx(bytes, RELAY_LIMITS);
  } catch (error) {
    if (error instanceof WireError && error.code === "Limit") return undefined;
    throw error;
  }
}

function sizeBound({ prefix, signature }: Tx): number {
  // Input rules are rare and contain their own outputs, so always re-encode these transactions.
  if (prefix.inputs.some(({ inputRules }) => inputRules !== undefined)) return 0;
  let bound = BOUND.tx + signature.rangeProofBytes.length + prefix.outputs.length * BOUND.txOut;
  for (const { ring, proofs } of prefix.inputs) {
    bound += ring.length * BOUND.txOut;
    for (const proof of proofs) bound += BOUND.proof + countElements(proof) * BOUND.element;
  }
  for (const { responses } of signature.ringSignatures) bound += BOUND.ring + responses.length * BOUND.scalar;
  for (const proof of signature.rangeProofs) bound += proof.length + BOUND.proof;
  const { pseudoOutputCommitments, pseudoOutputTokenIds, outputTokenIds } = signature;
  const scalars = pseudoOutputCommitments.length + pseudoOutputTokenIds.length + outputTokenIds.length;
  return bound + scalars * BOUND.scalar;
}

/** The codec for the list of already encoded transactions that peers exchange. */
export const txListCodec: Codec<readonly Uint8Array[]> = mapped(
  message<{ readonly txs: readonly Uint8Array[] }>("TxList", { txs: f.repeatedBytesViews(1) }),
  ({ txs }) => txs,
  (txs) => ({ txs }),
);

/** Splits a peer's list into views of its transactions. @throws ConsensusError `Serialization` */
export function splitTxList(bytes: Uint8Array): readonly Uint8Array[] {
  return decoded(() => txListCodec.decode(bytes, { maxElements: MAX_TXS_PER_MESSAGE }));
}

function decoded<T>(decode: () => T): T {
  try {
    return decode();
  } catch (cause) {
    if (!(cause instanceof WireError)) throw cause;
    throw new ConsensusError("Serialization", `cannot decode the transaction: ${cause.message}`, cause);
  }
}
