import { keyImagesOf, txHash } from "@mobilecoin-ts/transaction";
import { type Codec, f, mapped, message } from "@mobilecoin-ts/wire";
import type { TxContext } from "../enclave-api/index.ts";
import type { Task } from "./task.ts";
import { decodeProposedTx, txListCodec } from "./tx-decoding.ts";

/** The fields of an unvalidated transaction that the enclave's main thread needs. */
export interface ProposedFields extends Omit<TxContext, "locallyEncryptedTx"> {
  readonly fee: bigint;
  readonly feeTokenId: bigint;
  readonly tombstoneBlock: bigint;
  readonly outputTokenIds: readonly bigint[];
}

export const proposedFieldsCodec: Codec<ProposedFields> = message<ProposedFields>("ProposedFields", {
  txHash: f.bytes(1),
  highestIndices: f.packedUint64(2),
  keyImages: f.repeatedBytes(3),
  outputPublicKeys: f.repeatedBytes(4),
  // The host sees the length of the encrypted fields, so confidential numbers have a fixed width, even if they are zero.
  fee: f.fixed64(5, { required: true }),
  feeTokenId: f.fixed64(6, { required: true }),
  tombstoneBlock: f.fixed64(7, { required: true }),
  outputTokenIds: f.packedFixed64(8),
});

export interface Intake {
  readonly fields: ProposedFields;
  readonly feeMapDigest: Uint8Array;
  /** The encoding to store in place of the received one, if that has extra data. */
  readonly replacement: Uint8Array | undefined;
}

const intakeCodec = message<Intake>("Intake", {
  fields: f.message(1, proposedFieldsCodec),
  replacement: f.bytesView(2, { optional: true }),
  feeMapDigest: f.bytes(3),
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
  const { tx, replacement } = decodeProposedTx(bytes);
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
  };
  return { fields, feeMapDigest, replacement };
}
