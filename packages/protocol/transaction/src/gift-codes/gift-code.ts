import { ristrettoPrivateCodec, ristrettoPublicCodec, type TxOutGiftCode } from "@mobilecoin-ts/account";
import { blake2b512 } from "@mobilecoin-ts/crypto";
import { type Codec, f, message } from "@mobilecoin-ts/wire";

export type { TxOutGiftCode };

/**
 * The codec for the ledger encoding of a gift code (MCIP 32, 01 section 2.14). Every field is always written, and the
 * shared secret must be a valid point. For the printable encoding, use `encodePrintable` from the account package.
 */
export const txOutGiftCodeCodec: Codec<TxOutGiftCode> = message("TxOutGiftCode", {
  globalIndex: f.uint64(1, { required: true }),
  onetimePrivateKey: f.message(2, ristrettoPrivateCodec),
  sharedSecret: f.message(3, ristrettoPublicCodec),
});

/** The length of a gift code's short hash, in bytes. */
export const GIFT_CODE_SHORT_HASH_LENGTH = 4;

/**
 * Returns the 4-byte hash that identifies a gift output in a funding memo, given the output's 32-byte public key (02
 * section 2.7.2).
 */
export function giftCodeShortHash(txOutPublicKey: Uint8Array): Uint8Array {
  return blake2b512("mc-gift-funding-tx-pub-key", txOutPublicKey).slice(0, GIFT_CODE_SHORT_HASH_LENGTH);
}
