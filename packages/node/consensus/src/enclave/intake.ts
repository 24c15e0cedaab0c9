import { keyImagesOf, txHash } from "@mobilecoin-ts/transaction";
import { type Codec, f, mapped, message } from "@mobilecoin-ts/wire";
import type { TxContext } from "../enclave-api/index.ts";
import type { Task } from "./task.ts";
import { decodeTx, shrinkEncoding, txListCodec } from "./tx-decoding.ts";

/** The fields of an unvalidated transaction that the enclave's main thread needs. */
export interface ProposedFields extends Omit<TxContext, "locallyEncryptedTx"> {
  readonly fee: bigint;
  readonly feeTokenId: bigint;
  readonly tombstoneBlock: bigint;
  readonly outputTokenIds: readonly bigint[];
  readonly feeMapDigest: Uint8Array;
}

export const proposedFieldsCodec: Codec<ProposedFields> = message<ProposedFields>("ProposedFields", {
  txHash: f.bytes(1),
  highestIndices: f.packedUint64(2),
  keyImages: f.repeatedBytes(3),
  outputPublicKeys: f.repeatedBytes(4),
  fee: f.uint64(5),
  feeTokenId: f.uint64(6),
  tombstoneBlock: f.uint64(7),
  outputTokenIds: f.packedUint64(8),
  feeMapDigest: f.bytes(9),
});

export interface Intake {
  readonly fields: ProposedFields;
  /** The encoding to store in place of the received one, if that has extra data. */
  readonly replacement: Uint8Array | undefined;
}

const intakeCodec = message<Intake>("Intake", {
  fields: f.message(1, proposedFieldsCodec),
  replacement: f.bytesView(2, { optional: true }),
});

/** Decodes and hashes untrusted transactions, one at a time. It throws ConsensusError `Serialization`. */
export const intakeTask: Task<readonly Uint8Array[], readonly Intake[]> = {
  name: "intake",
  input: txListCodec,
  output: mapped(
    message<{ readonly list: readonly Intake[] }>("Intakes", { list: f.repeated(1, intakeCodec) }),
    ({ list }) => list,
    (list) => ({ list }),
  ),
  run: (txs) => txs.map(takeIn),
};

function takeIn(bytes: Uint8Array): Intake {
  const tx = decodeTx(bytes);
  const { prefix, signature, feeMapDigest } = tx;
  const fields = {
    txHash: txHash(tx),
    highestIndices: prefix.inputs.flatMap(({ proofs }) => proofs.map(({ highestIndex }) => highestIndex)),
    keyImages: keyImagesOf(signature),
    outputPublicKeys: prefix.outputs.map(({ publicKey }) => publicKey),
    fee: prefix.fee,
    feeTokenId: prefix.feeTokenId,
    tombstoneBlock: prefix.tombstoneBlock,
    outputTokenIds: signature.outputTokenIds,
    feeMapDigest,
  };
  return { fields, replacement: shrinkEncoding(tx, bytes) };
}
