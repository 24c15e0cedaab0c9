/**
 * A proof binds an address to one user of one messenger, so that no member can claim another's address or reflect a
 * message. The key also signs the Fog authority in an address. The context is part of both the challenge and the nonce, so
 * neither signature is valid as the other, and they never share a nonce.
 */
import { type AccountKey, DEFAULT_SUBADDRESS, type PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex, hexToBytes, schnorrkelSign, schnorrkelVerify, utf8 } from "@mobilecoin-ts/crypto";
import type { ChatIdentity } from "./model.ts";

const CONTEXT = "mobilecoin-ts chat address";
const PROOF = /^[0-9a-f]{128}$/;

function encodeStatement({ domain, user }: ChatIdentity, code: string): Uint8Array {
  return utf8(JSON.stringify([domain, user, code]));
}

/** Returns the proof in hex. `code` is the canonical code of the account's default address. */
export function signAddress(account: AccountKey, identity: ChatIdentity, code: string): string {
  const key = account.subaddressViewPrivateKey(DEFAULT_SUBADDRESS);
  return bytesToHex(schnorrkelSign(key, CONTEXT, encodeStatement(identity, code)));
}

/** Returns whether the owner of an address, whose canonical code is `code`, has claimed it for this user. */
export function verifyAddress(
  { viewPublicKey }: PublicAddress,
  identity: ChatIdentity,
  code: string,
  proof: string,
): boolean {
  return (
    PROOF.test(proof) &&
    schnorrkelVerify(viewPublicKey, CONTEXT, encodeStatement(identity, code), hexToBytes(proof))
  );
}
