import { type Codec, f, message } from "@mobilecoin-ts/wire";

/** `ETxOutRecord`: an output record, stored under its owner's next search key (06 section 2.5). */
export interface EncryptedTxOutRecord {
  /** 16 bytes. */
  readonly searchKey: Uint8Array;
  /** The record, encrypted to its owner. */
  readonly payload: Uint8Array;
}

export const encryptedTxOutRecordCodec: Codec<EncryptedTxOutRecord> = message("ETxOutRecord", {
  searchKey: f.bytes(1, { required: true }),
  payload: f.bytes(2, { required: true }),
});
