import { type Tx, txCodec } from "@mobilecoin-ts/transaction";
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

/** A decoded transaction and the encoding to store. */
export interface ReceivedTx {
  readonly tx: Tx;
  readonly bytes: Uint8Array;
}

/**
 * Decodes an untrusted transaction. The original bytes are normally retained. If they are longer than the decoded
 * content requires, the transaction is re-encoded so that the extra data is not stored or relayed.
 *
 * @throws ConsensusError `Serialization`
 */
export function receiveTx(bytes: Uint8Array): ReceivedTx {
  const limits = { maxBytes: MAX_TX_BYTES, maxElements: MAX_ELEMENTS, maxMessages: MAX_MESSAGES };
  const tx = decoded(() => txCodec.decode(bytes, limits));
  return { tx, bytes: bytes.length <= sizeBound(tx) ? bytes : txCodec.encode(tx) };
}

function sizeBound({ prefix, signature }: Tx): number {
  // Input rules are rare and contain their own outputs, so always re-encode these transactions.
  if (prefix.inputs.some(({ inputRules }) => inputRules !== undefined)) return 0;
  let bound = BOUND.tx + signature.rangeProofBytes.length + prefix.outputs.length * BOUND.txOut;
  for (const { ring, proofs } of prefix.inputs) {
    bound += ring.length * BOUND.txOut;
    for (const { elements } of proofs) bound += BOUND.proof + elements.length * BOUND.element;
  }
  for (const { responses } of signature.ringSignatures) bound += BOUND.ring + responses.length * BOUND.scalar;
  for (const proof of signature.rangeProofs) bound += proof.length + BOUND.proof;
  const { pseudoOutputCommitments, pseudoOutputTokenIds, outputTokenIds } = signature;
  const scalars = pseudoOutputCommitments.length + pseudoOutputTokenIds.length + outputTokenIds.length;
  return bound + scalars * BOUND.scalar;
}

/** The codec for the list of already encoded transactions that peers exchange. */
const txListCodec: Codec<readonly Uint8Array[]> = mapped(
  message<{ readonly txs: readonly Uint8Array[] }>("TxList", { txs: f.repeatedBytes(1) }),
  ({ txs }) => txs,
  (txs) => ({ txs }),
);

export function encodeTxList(txs: readonly Uint8Array[]): Uint8Array {
  return txListCodec.encode(txs);
}

/**
 * Decodes a list of transactions and returns the result of `take` for each. Only one decoded transaction is in memory
 * at a time.
 *
 * @throws ConsensusError `Serialization`
 */
export function receiveTxList<T>(bytes: Uint8Array, take: (tx: ReceivedTx) => T): T[] {
  const txs = decoded(() => txListCodec.decode(bytes, { maxElements: MAX_TXS_PER_MESSAGE }));
  return txs.map((tx) => take(receiveTx(tx)));
}

function decoded<T>(decode: () => T): T {
  try {
    return decode();
  } catch (cause) {
    if (!(cause instanceof WireError)) throw cause;
    throw new ConsensusError("Serialization", `cannot decode the transaction: ${cause.message}`, cause);
  }
}
