import { type EncryptedTxOutRecord, encryptedTxOutRecordCodec } from "@mobilecoin-ts/fog";
import { type Codec, f, message } from "@mobilecoin-ts/wire";

/** The codec for all of a block's records, in output order. */
export const blockRecordsCodec: Codec<{ readonly records: readonly EncryptedTxOutRecord[] }> = message(
  "ProtoIngestedBlockData",
  { records: f.repeated(1, encryptedTxOutRecordCodec) },
);
