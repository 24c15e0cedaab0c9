/** The hashes of the ledger's Merkle tree, for a server that computes millions of them without creating objects. */
import { utf8 } from "@mobilecoin-ts/crypto";
import {
  createDigestTemplate,
  type InPlaceHash,
  prepareBlake2b256,
} from "@mobilecoin-ts/crypto/internal/bulk-hashing";
import { NODE_TAG } from "./tx/membership-proof.ts";
import { LEAF_TAG, TX_OUT_CONTEXT, type TxOut, txOutDigestible } from "./tx-out/tx-out.ts";

/** Returns the template whose digest is the output's `txOutHash`. */
export function createTxOutTemplate(txOut: TxOut): Uint8Array {
  return createDigestTemplate(TX_OUT_CONTEXT, txOutDigestible, txOut);
}

/** Computes `merkleLeafOfHash` in place. */
export const writeLeafHash: InPlaceHash = prepareBlake2b256(utf8(LEAF_TAG), 1);

/** Computes `membershipNodeHash` of two adjacent hashes in place. */
export const writeNodeHash: InPlaceHash = prepareBlake2b256(utf8(NODE_TAG), 2);
