import { d } from "./digestible.ts";
import { ed25519PublicDigestible } from "./key-digestible.ts";
import type { SignerSet } from "./multi-sig.ts";
import type { Digestible } from "./schema-types.ts";

/** The hashing schema for a multi-signature, which is a list of 64-byte Ed25519 signatures. */
export const multiSigDigestible: Digestible<readonly Uint8Array[]> = d.from(
  (signatures) => ({ signatures }),
  d.struct<{ signatures: readonly Uint8Array[] }>("MultiSig", [["signatures", d.list(d.ed25519Signature)]]),
);

/**
 * The hashing schema for a signer set. The field order differs from the wire tag order, and the individual keys are
 * hashed under a different name than they have on the wire.
 */
export const signerSetDigestible: Digestible<SignerSet> = d.struct<SignerSet>("SignerSet", [
  ["signers", d.list(ed25519PublicDigestible), { key: "individualSigners" }],
  ["multi_signers", d.list(d.transparent<SignerSet>(() => signerSetDigestible))],
  ["threshold", d.u32],
]);
