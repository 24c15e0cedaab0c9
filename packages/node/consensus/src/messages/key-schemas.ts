import { bytesToHex, CryptoError, checkEd25519PublicKey, type SignerSet } from "@mobilecoin-ts/crypto";
import { CurveError, Point } from "@mobilecoin-ts/curve";
import {
  byteString,
  list,
  mapped,
  refuseValue,
  type Shape,
  struct,
  text,
  u32,
} from "@mobilecoin-ts/documents";
import type { NodeId } from "@mobilecoin-ts/wire";
import { nameOf } from "../document/cbor.ts";
import { ConsensusError } from "../error.ts";

/** The size of the cache of recently validated keys. The same few keys recur in most messages. */
const MAX_KNOWN_KEYS = 4096;

/**
 * The maximum number of uncached keys in one message. Validating a curve point is expensive, and messages are decoded
 * before the sender is authenticated. Honest messages stay far below this limit.
 */
export const MAX_NEW_KEYS = 2048;

const knownKeys = new Set<string>();
let newKeysLeft = Number.POSITIVE_INFINITY;

/**
 * Runs a function that reads an untrusted document, allowing at most `MAX_NEW_KEYS` uncached keys.
 *
 * @throws ConsensusError `LimitExceeded`
 */
export function withKeyLimit<T>(read: () => T): T {
  newKeysLeft = MAX_NEW_KEYS;
  try {
    return read();
  } finally {
    newKeysLeft = Number.POSITIVE_INFINITY;
  }
}

function once(key: Uint8Array, kind: string, check: () => void): void {
  const name = `${kind}${bytesToHex(key)}`;
  if (knownKeys.has(name)) return;
  newKeysLeft -= 1;
  if (newKeysLeft < 0) {
    throw new ConsensusError(
      "LimitExceeded",
      `the message contains more than ${MAX_NEW_KEYS} previously unseen keys`,
    );
  }
  check();
  if (knownKeys.size >= MAX_KNOWN_KEYS) knownKeys.clear();
  knownKeys.add(name);
}

/** The schema of an Ed25519 public key: 32 bytes that decompress to a curve point. */
const ed25519PublicShape: Shape<Uint8Array> = mapped(
  byteString(32),
  (key) => {
    try {
      once(key, "ed25519:", () => checkEd25519PublicKey(key));
    } catch (cause) {
      if (!(cause instanceof CryptoError)) throw cause;
      throw refuseValue("is not a valid Ed25519 public key", cause);
    }
    return key;
  },
  (key) => key,
);

/** The schema of a Ristretto public key: the canonical 32-byte encoding of a point. */
export const ristrettoPublicShape: Shape<Uint8Array> = mapped(
  byteString(32),
  (key) => {
    try {
      once(key, "ristretto:", () => Point.decode(key));
    } catch (cause) {
      if (!(cause instanceof CurveError)) throw cause;
      throw refuseValue("is not a valid Ristretto point", cause);
    }
    return key;
  },
  (key) => key,
);

export const signerSetShape: Shape<SignerSet> = struct<SignerSet>({
  individualSigners: ["individual_signers", list(ed25519PublicShape)],
  multiSigners: [
    "multi_signers",
    list<SignerSet>({
      read: (value) => signerSetShape.read(value),
      write: (value) => signerSetShape.write(value),
    }),
  ],
  threshold: ["threshold", u32],
});

/** The schema of a string, which peers may also encode as UTF-8 bytes. */
const textOrBytes: Shape<string> = { ...text, read: (value) => text.read(nameOf(value) ?? value) };

/**
 * The schema of a node id. Any string is accepted as the responder id here. Only configured ids must contain a colon.
 */
export const nodeIdShape: Shape<NodeId> = struct<NodeId>({
  responderId: ["responder_id", textOrBytes],
  publicKey: ["public_key", ed25519PublicShape],
});
