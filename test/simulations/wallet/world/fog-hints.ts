import { cryptoBoxDecrypt, equalBytes } from "@mobilecoin-ts/crypto";
import { Point, type RandomBytes, Scalar } from "@mobilecoin-ts/curve";
import { encryptFogHint, type TxOut } from "@mobilecoin-ts/transaction";
import { CHANGE, CHAT_HOLDERS, type Holder, MAIN, SAVINGS, UNTRACKED } from "./parties.ts";

const INGRESS_KEY = Scalar.fromBytesWide(new Uint8Array(64).fill(7));
export const INGRESS_PUBLIC_KEY = Point.multiplyBase(INGRESS_KEY);

const users = new WeakMap<TxOut, Holder | undefined>();

/** Returns a hint that makes Fog deliver an output to `user`. */
export function hintFor(user: Holder, random: RandomBytes): Uint8Array {
  return encryptFogHint(INGRESS_PUBLIC_KEY, user.address, random);
}

/** Returns the subaddress to which Fog delivers an output, or undefined if the output is invisible over Fog. */
export function fogUserOf(txOut: TxOut): Holder | undefined {
  if (!users.has(txOut)) {
    const hint = cryptoBoxDecrypt(INGRESS_KEY, txOut.eFogHint);
    const isFor = ({ address }: Holder) =>
      hint.authentic && equalBytes(hint.plaintext.subarray(0, 32), address.viewPublicKey);
    users.set(txOut, [MAIN, SAVINGS, UNTRACKED, CHANGE, ...CHAT_HOLDERS].find(isFor));
  }
  return users.get(txOut);
}
