import { type Digestible, d, ed25519PublicDigestible, equalBytes } from "@mobilecoin-ts/crypto";
import { type Codec, f, message } from "./codec/index.ts";
import { WireError } from "./error.ts";
import { ed25519PublicCodec } from "./key-codecs.ts";

/**
 * Validates and returns a responder ID, which names a node as `host:port`. Only the presence of a colon is checked.
 * @throws WireError `InvalidFormat`
 */
export function parseResponderId(text: string): string {
  if (!text.includes(":")) {
    throw new WireError("InvalidFormat", "is not of the form host:port", "responder id");
  }
  return text;
}

/** The hashing schema for a responder ID. */
export const responderIdDigestible: Digestible<string> = d.newtype("ResponderId", d.str, { neverOmit: true });

/** The identity of a consensus node (01 section 2.16). */
export interface NodeId {
  readonly responderId: string;
  /** The 32-byte Ed25519 public key that verifies the node's consensus messages. */
  readonly publicKey: Uint8Array;
}

/** Returns whether two node IDs have the same public key. Responder IDs are ignored. */
export function nodeIdsEqual(a: NodeId, b: NodeId): boolean {
  return equalBytes(a.publicKey, b.publicKey);
}

export const nodeIdDigestible: Digestible<NodeId> = d.struct<NodeId>("NodeID", [
  ["responder_id", responderIdDigestible],
  ["public_key", ed25519PublicDigestible],
]);

export const nodeIdCodec: Codec<NodeId> = message<NodeId>("Node", {
  responderId: f.nestedString(1),
  publicKey: f.message(2, ed25519PublicCodec),
});
