import { bytesToHex, compareBytes } from "./bytes.ts";
import { ed25519VerifyStrict } from "./ed25519.ts";

/** The maximum number of signatures. Verification fails immediately if there are more. */
export const MAX_MULTI_SIG_SIGNATURES = 10;

/**
 * The maximum nesting depth of a valid signer set. The reference's protobuf decoder rejects deeper messages, so a
 * deeper set cannot be received. The limit also bounds recursion for sets built in memory.
 */
export const MAX_SIGNER_SET_DEPTH = 100;

/** A signing policy: at least `threshold` of the individual keys and nested sets, combined, must sign. */
export interface SignerSet {
  /** Ed25519 public keys, 32 bytes each. */
  readonly individualSigners: readonly Uint8Array[];
  readonly multiSigners: readonly SignerSet[];
  /** The number of members that must sign (u32). */
  readonly threshold: number;
}

/** Returns whether the set and every nested set have a threshold between 1 and their number of members. */
export function isValidSignerSet(signerSet: SignerSet): boolean {
  return isValidAtDepth(signerSet, 1);
}

/**
 * Verifies the 64-byte signatures of a multi-signature against a signer set (01 section 2.15). Returns the keys that
 * signed, sorted and deduplicated. Returns undefined on any failure, because the protocol does not distinguish between
 * causes.
 */
export function verifyMultiSig(
  signerSet: SignerSet,
  message: Uint8Array,
  signatures: readonly Uint8Array[],
): Uint8Array[] | undefined {
  if (!isValidSignerSet(signerSet) || signatures.length > MAX_MULTI_SIG_SIGNATURES) return undefined;
  const distinct = uniqueBytes(signatures);
  // A key may appear in many nested sets, so cache each result.
  const known = new Map<string, boolean>();
  const hasSigned = (key: Uint8Array): boolean => {
    const name = bytesToHex(key);
    let signed = known.get(name);
    if (signed === undefined) {
      signed = distinct.some((signature) => ed25519VerifyStrict(key, message, signature));
      known.set(name, signed);
    }
    return signed;
  };
  const matched = matchedSigners(signerSet, hasSigned);
  return matched === undefined ? undefined : uniqueBytes(matched);
}

function isValidAtDepth({ individualSigners, multiSigners, threshold }: SignerSet, depth: number): boolean {
  return (
    depth <= MAX_SIGNER_SET_DEPTH &&
    threshold >= 1 &&
    threshold <= individualSigners.length + multiSigners.length &&
    multiSigners.every((nested) => isValidAtDepth(nested, depth + 1))
  );
}

function matchedSigners(
  { individualSigners, multiSigners, threshold }: SignerSet,
  hasSigned: (key: Uint8Array) => boolean,
): Uint8Array[] | undefined {
  const matched = uniqueBytes(individualSigners).filter(hasSigned);
  let count = matched.length;
  for (const nested of uniqueSets(multiSigners)) {
    const inner = matchedSigners(nested, hasSigned);
    if (inner === undefined) continue;
    count += 1;
    matched.push(...inner);
  }
  return count >= threshold ? matched : undefined;
}

function uniqueBytes(values: readonly Uint8Array[]): Uint8Array[] {
  return values
    .toSorted(compareBytes)
    .filter((value, i, sorted) => i === 0 || compareBytes(value, sorted[i - 1]!) !== 0);
}

/** Removes duplicate sets. Two sets with the same members in a different order are considered distinct. */
function uniqueSets(sets: readonly SignerSet[]): SignerSet[] {
  return [...new Map(sets.map((set) => [describeSet(set), set])).values()];
}

function describeSet({ individualSigners, multiSigners, threshold }: SignerSet): string {
  return `${threshold}[${individualSigners.map(bytesToHex)}][${multiSigners.map(describeSet)}]`;
}
