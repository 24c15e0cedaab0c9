import { bytesToHex, CryptoError, MessageCipher } from "@mobilecoin-ts/crypto";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import { type Codec, f, mapped, message } from "@mobilecoin-ts/wire";
import { type WellFormedTxContext, wellFormedTxContextCodec } from "../enclave-api/tx-context.ts";
import { ConsensusError } from "../error.ts";

/**
 * Encrypts transactions so that the host can store them on the enclave's behalf. The key exists only for the lifetime
 * of this object, so any data that decrypts successfully was encrypted by this object and has not been modified. No
 * transaction stays in enclave memory, because a decoded transaction occupies eight times its encoded size. Any data
 * needed later is encrypted along with the transaction's bytes.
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
    return this.#cipher.encrypt(this.#codec.encode(parked));
  }

  /**
   * Decrypts a transaction that `park` encrypted.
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
  /** The validation terms, or undefined if the transaction uses a token that has no minimum fee on this network. */
  readonly terms: ProposedTerms | undefined;
}

export interface ProposedTerms {
  /** The minimum fee for the transaction's fee token. */
  readonly minimumFee: bigint;
  /** The context to reveal to the host once the transaction is found to be well-formed. */
  readonly context: WellFormedTxContext;
}

export const proposedTxCodec: Codec<ProposedTx> = message<ProposedTx>("ProposedTx", {
  bytes: f.bytes(1),
  terms: f.message(
    2,
    message<ProposedTerms>("ProposedTerms", {
      minimumFee: f.uint64(1),
      context: f.message(2, wellFormedTxContextCodec),
    }),
    { optional: true },
  ),
});

/** A transaction that passed the well-formedness check. */
export interface ProvenTxBytes {
  readonly bytes: Uint8Array;
  /** The Merkle roots against which its ring members were proven (32 bytes each). */
  readonly provenRoots: readonly Uint8Array[];
}

interface ProvenMessage {
  readonly bytes: Uint8Array;
  readonly roots: readonly Uint8Array[];
  /** The index into `roots` for each ring member. Most members share a root. */
  readonly rootOfMember: readonly number[];
}

export const provenTxCodec: Codec<ProvenTxBytes> = mapped(
  message<ProvenMessage>("ProvenTx", {
    bytes: f.bytes(1),
    roots: f.repeatedBytes(2),
    rootOfMember: f.packedUint32(3),
  }),
  ({ bytes, roots, rootOfMember }) => ({
    bytes,
    provenRoots: rootOfMember.map((position) => roots[position]!),
  }),
  ({ bytes, provenRoots }) => {
    const roots = new Map(provenRoots.map((root) => [bytesToHex(root), root]));
    const positions = new Map([...roots.keys()].map((key, position) => [key, position]));
    const rootOfMember = provenRoots.map((root) => positions.get(bytesToHex(root))!);
    return { bytes, roots: [...roots.values()], rootOfMember };
  },
);
