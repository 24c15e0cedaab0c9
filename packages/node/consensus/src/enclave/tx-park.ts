import { CryptoError, MessageCipher, releaseBytes } from "@mobilecoin-ts/crypto";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import { type Codec, f, message } from "@mobilecoin-ts/wire";
import { ConsensusError } from "../error.ts";
import { type ProposedFields, proposedFieldsCodec } from "./intake.ts";
import { type ProvenSummary, provenSummaryCodec } from "./proven-summary.ts";

/**
 * Encrypts transactions so that the host can store them on the enclave's behalf. The key exists only for the lifetime
 * of this object, so any data that decrypts successfully was encrypted by this object and has not been modified. No
 * transaction stays in enclave memory, so any data needed later is encrypted along with the transaction's bytes.
 */
export class TxPark<Parked> {
  readonly #codec: Codec<Parked>;
  readonly #cipher: MessageCipher;

  constructor(codec: Codec<Parked>, random: RandomBytes) {
    this.#codec = codec;
    this.#cipher = new MessageCipher(random);
  }

  /** Encrypts a transaction for the host to store. */
  park(parked: Parked): Uint8Array {
    const plaintext = this.#codec.encode(parked);
    const blob = this.#cipher.encrypt(plaintext);
    releaseBytes(plaintext);
    return blob;
  }

  /**
   * Decrypts a transaction that `park` encrypted. The caller owns the buffer of its bytes.
   *
   * @throws ConsensusError `CacheCipher`
   */
  open(blob: Uint8Array): Parked {
    try {
      return this.#codec.decode(this.#cipher.decrypt(blob));
    } catch (cause) {
      if (!(cause instanceof CryptoError)) throw cause;
      throw new ConsensusError(
        "CacheCipher",
        `cannot decrypt the cached transaction: it was not encrypted for this purpose by this run of the enclave: ${cause.message}`,
        cause,
      );
    }
  }
}

/** A proposed transaction that has not been validated yet. */
export interface ProposedTx {
  /** The encoded transaction. */
  readonly bytes: Uint8Array;
  readonly fields: ProposedFields;
}

export const proposedTxCodec: Codec<ProposedTx> = message<ProposedTx>("ProposedTx", {
  bytes: f.bytesView(1),
  fields: f.message(2, proposedFieldsCodec),
});

/** A transaction that passed the well-formedness check. */
export interface ProvenTxBytes {
  readonly bytes: Uint8Array;
  readonly summary: ProvenSummary;
}

export const provenTxCodec: Codec<ProvenTxBytes> = message<ProvenTxBytes>("ProvenTx", {
  bytes: f.bytesView(1),
  summary: f.message(2, provenSummaryCodec),
});
