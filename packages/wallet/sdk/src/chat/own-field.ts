/** The `own` field tells a payer's other devices the amount and the block of a payment. Only the payee can read a receipt. */
import type { AccountKey } from "@mobilecoin-ts/account";
import {
  aesGcm,
  bytesToHex,
  concat,
  hexToBytes,
  hkdfSha512,
  readU64le,
  u64le,
  utf8,
} from "@mobilecoin-ts/crypto";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import type { ChatIdentity, OwnFacts } from "./model.ts";

const SALT = "mobilecoin-ts chat own";
const NONCE_LENGTH = 12;
/** The nonce, three 64-bit integers and the tag, in hex. */
const FIELD = /^[0-9a-f]{104}$/;

/** The payment to which the field is bound. `output` is the payee's output key in hex. */
export interface OwnBinding extends ChatIdentity {
  readonly to: string;
  readonly toAddress: string;
  readonly output: string;
}

function deriveKey({ viewPrivateKey }: AccountKey): Uint8Array {
  return hkdfSha512({ salt: SALT, key: viewPrivateKey.toBytes(), length: 32 });
}

function encodeBinding({ domain, user, to, toAddress, output }: OwnBinding): Uint8Array {
  return utf8(JSON.stringify([domain, user, to, toAddress, output]));
}

/** Encrypts a payment's facts, and returns the field. */
export function sealOwn(
  account: AccountKey,
  binding: OwnBinding,
  facts: OwnFacts,
  random: RandomBytes,
): string {
  const nonce = random(NONCE_LENGTH);
  const plaintext = concat(u64le(facts.amount.value), u64le(facts.amount.tokenId), u64le(facts.blockIndex));
  return bytesToHex(
    concat(nonce, aesGcm.encrypt(deriveKey(account), nonce, encodeBinding(binding), plaintext)),
  );
}

/** Decrypts the field. Returns undefined unless this account wrote it for this payment. */
export function openOwn(account: AccountKey, binding: OwnBinding, field: unknown): OwnFacts | undefined {
  if (typeof field !== "string" || !FIELD.test(field)) return undefined;
  const bytes = hexToBytes(field);
  const nonce = bytes.subarray(0, NONCE_LENGTH);
  try {
    const plaintext = aesGcm.decrypt(
      deriveKey(account),
      nonce,
      encodeBinding(binding),
      bytes.subarray(NONCE_LENGTH),
    );
    const read = (offset: number) => readU64le(plaintext.subarray(offset, offset + 8));
    return { amount: { value: read(0), tokenId: read(8) }, blockIndex: read(16) };
  } catch {
    // The tag does not match.
    return undefined;
  }
}
