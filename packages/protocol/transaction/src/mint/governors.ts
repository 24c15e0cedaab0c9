import { type Digestible, d, digest32, type SignerSet, signerSetDigestible } from "@mobilecoin-ts/crypto";

/** The signers who control each token's mint configurations, keyed by token id (04 section 2.14.1). */
export type GovernorsMap = ReadonlyMap<bigint, SignerSet>;

interface GovernorsEntries {
  readonly map: readonly (readonly [tokenId: bigint, governors: SignerSet])[];
}

/** The digest layout of a governors map. Entries are hashed in ascending order of token id. */
export const governorsMapDigestible: Digestible<GovernorsMap> = d.from(
  (governors) => ({ map: [...governors].sort(([a], [b]) => (a < b ? -1 : 1)) }),
  d.struct<GovernorsEntries>("GovernorsMap", [
    ["map", d.list(d.pair(d.newtype("TokenId", d.u64), signerSetDigestible))],
  ]),
);

/** Returns the 32-byte digest that the minting trust root signs with Ed25519 to authorize the governors. */
export function governorsMapDigest(governors: GovernorsMap): Uint8Array {
  return digest32("Governors map signature", governorsMapDigestible, governors);
}
