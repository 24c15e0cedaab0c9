import {
  CryptoError,
  decodeEd25519PublicDer,
  decodePem,
  encodeEd25519PublicDer,
  encodePem,
  isValidSignerSet,
  type SignerSet,
} from "@mobilecoin-ts/crypto";
import {
  at,
  type Document,
  list,
  mapOf,
  nearestNames,
  record,
  refuseValue,
  type Shape,
  text,
  u32,
  withDefault,
} from "@mobilecoin-ts/documents";
import { ConsensusError } from "../error.ts";

/**
 * A signer as it appears in configuration files: a key, a signer set, or a name that refers to either (04 section
 * 2.15).
 */
export type SignerIdentity =
  /** A single Ed25519 public key (32 bytes). */
  | { readonly kind: "single"; readonly publicKey: Uint8Array }
  | { readonly kind: "multiSig"; readonly threshold: number; readonly signers: readonly SignerIdentity[] }
  /** A case-sensitive reference to an identity defined in the same file. */
  | { readonly kind: "identity"; readonly name: string };

export type SignerIdentities = ReadonlyMap<string, SignerIdentity>;

/** The nesting depth at which resolution fails. */
const MAX_NESTING = 32;

/**
 * The maximum number of signers in a set, including nested sets. Repeated references could otherwise double the count
 * at every level.
 */
const MAX_SIGNERS = 10_000;

const publicKeyPemShape: Shape<Uint8Array> = {
  read(value) {
    const pem = text.read(value);
    try {
      return decodeEd25519PublicDer(decodePem("PUBLIC KEY", pem));
    } catch (cause) {
      if (!(cause instanceof CryptoError)) throw cause;
      throw refuseValue("is not a PEM-encoded Ed25519 public key", cause);
    }
  },
  write: (key) => encodePem("PUBLIC KEY", encodeEd25519PublicDer(key)),
};

export const signerIdentityShape: Shape<SignerIdentity> = {
  read(value) {
    const map = mapOf(value);
    const field = <T>(name: string, shape: Shape<T>) => at(name, () => shape.read(map.get(name)));
    switch (map.get("type")) {
      case "Single":
        return { kind: "single", publicKey: field("pub_key", publicKeyPemShape) };
      case "MultiSig":
        return {
          kind: "multiSig",
          threshold: field("threshold", u32),
          signers: field("signers", list(signerIdentityShape)),
        };
      case "Identity":
        return { kind: "identity", name: field("name", text) };
      default:
        throw refuseValue('has an unknown type: expected "Single", "MultiSig" or "Identity"');
    }
  },
  write(identity) {
    switch (identity.kind) {
      case "single":
        return tagged("Single", ["pub_key", publicKeyPemShape.write(identity.publicKey)]);
      case "multiSig":
        return tagged(
          "MultiSig",
          ["threshold", identity.threshold],
          ["signers", identity.signers.map(signerIdentityShape.write)],
        );
      case "identity":
        return tagged("Identity", ["name", identity.name]);
    }
  },
};

function tagged(type: string, ...fields: readonly (readonly [string, Document])[]): Document {
  return new Map<string, Document>([["type", type], ...fields]);
}

/** The schema of a file's named identities. Defaults to an empty map. */
export const signerIdentitiesShape: Shape<SignerIdentities> = withDefault(
  record(signerIdentityShape),
  () => new Map(),
);

/**
 * Resolves an identity to a signer set, preserving the order of signers. A nested signer that resolves to a single key
 * is treated as that key, regardless of its own threshold.
 *
 * @throws ConsensusError `UnknownSignerIdentity`, `NestingTooDeep` (also for circular references), `LimitExceeded`,
 * `SignerSetValidationFailed`
 */
export function resolveSignerIdentity(identity: SignerIdentity, identities: SignerIdentities): SignerSet {
  const signerSet = new Resolver(identities).resolve(identity, 0);
  if (!isValidSignerSet(signerSet)) {
    throw new ConsensusError(
      "SignerSetValidationFailed",
      "invalid signer set threshold: it must be between 1 and the number of signers",
    );
  }
  return signerSet;
}

/** Converts a signer set to an identity. This is the inverse of `resolveSignerIdentity`. */
export function identityOfSignerSet({
  individualSigners,
  multiSigners,
  threshold,
}: SignerSet): SignerIdentity {
  const signers = [
    ...individualSigners.map((publicKey): SignerIdentity => ({ kind: "single", publicKey })),
    ...multiSigners.map(identityOfSignerSet),
  ];
  const [only] = signers;
  return only?.kind === "single" && signers.length === 1 ? only : { kind: "multiSig", threshold, signers };
}

class Resolver {
  readonly #identities: SignerIdentities;
  #resolved = 0;

  constructor(identities: SignerIdentities) {
    this.#identities = identities;
  }

  resolve(identity: SignerIdentity, level: number): SignerSet {
    if (level >= MAX_NESTING) {
      throw new ConsensusError(
        "NestingTooDeep",
        `signer identities are circular or nested ${MAX_NESTING} levels deep; flatten them`,
      );
    }
    this.#resolved += 1;
    if (this.#resolved > MAX_SIGNERS) {
      throw new ConsensusError("LimitExceeded", `a signer set has more than ${MAX_SIGNERS} signers`);
    }
    switch (identity.kind) {
      case "single":
        return { individualSigners: [identity.publicKey], multiSigners: [], threshold: 1 };
      case "multiSig":
        return this.#multiSig(identity.threshold, identity.signers, level);
      case "identity": {
        const named = this.#identities.get(identity.name);
        if (named === undefined) {
          const [near] = nearestNames(identity.name, this.#identities.keys());
          const advice =
            near === undefined ? "add it to signer_identities" : `did you mean ${JSON.stringify(near)}?`;
          throw new ConsensusError(
            "UnknownSignerIdentity",
            `the signer identity ${JSON.stringify(identity.name)} is not defined; ${advice}`,
          );
        }
        return this.resolve(named, level + 1);
      }
    }
  }

  #multiSig(threshold: number, signers: readonly SignerIdentity[], level: number): SignerSet {
    const individualSigners: Uint8Array[] = [];
    const multiSigners: SignerSet[] = [];
    for (const signer of signers) {
      const set = this.resolve(signer, level + 1);
      const [only] = set.individualSigners;
      if (only !== undefined && set.individualSigners.length === 1 && set.multiSigners.length === 0) {
        individualSigners.push(only);
      } else {
        multiSigners.push(set);
      }
    }
    return { individualSigners, multiSigners, threshold };
  }
}
