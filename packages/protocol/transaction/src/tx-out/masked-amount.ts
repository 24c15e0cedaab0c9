import {
  blake2b512,
  compareBytes,
  concat,
  type Digestible,
  d,
  HmacSha512,
  readU64le,
  u64le,
  utf8,
} from "@mobilecoin-ts/crypto";
import { Scalar } from "@mobilecoin-ts/curve";
import { type Codec, type Field, f, message } from "@mobilecoin-ts/wire";
import { TransactionError } from "../error.ts";
import { commit, commitWithTable } from "../proofs/pedersen.ts";
import type { Amount, UnmaskedAmount } from "./amount.ts";
import { type BlockVersion, supports } from "./block-version.ts";
import { compressedRistrettoCodec } from "./key-codecs.ts";

/** The scheme used to derive the masks from the shared secret (02 section 2.5). */
export type MaskedAmountVersion = 1 | 2;

/**
 * An amount that can be read only with the output's shared secret (02 section 2.5). The version comes from the `TxOut`
 * oneof case rather than from a field in the message, and cannot be inferred from the block version.
 */
export interface MaskedAmount {
  readonly version: MaskedAmountVersion;
  /** The 32-byte compressed Pedersen commitment, exactly as received. Decoding never decompresses it. */
  readonly commitment: Uint8Array;
  /** The u64 value, XORed with its mask. */
  readonly maskedValue: bigint;
  /**
   * The 8-byte little-endian token id, XORed with its mask. Empty before block version 2. Decoding accepts any length.
   */
  readonly maskedTokenId: Uint8Array;
}

/** A masked amount without its commitment, as stored in a Fog record. */
export type MaskedFields = Omit<MaskedAmount, "commitment">;

/** The masks that hide an amount, in the order that a reader needs them: token id, value, then blinding factor. */
export interface AmountMasks {
  tokenIdMask(): bigint;
  valueMask(): bigint;
  blinding(): Scalar;
}

/**
 * Masks an amount with a 32-byte shared secret.
 *
 * @returns The masked amount, and the unmasked amount with its blinding factor, which the sender needs for the proofs.
 */
export function maskAmount(
  version: MaskedAmountVersion,
  amount: Amount,
  sharedSecret: Uint8Array,
): { readonly maskedAmount: MaskedAmount; readonly unmasked: UnmaskedAmount } {
  const masks = amountMasks(version, sharedSecret);
  const blinding = masks.blinding();
  return {
    maskedAmount: {
      version,
      commitment: commit(amount.value, blinding, amount.tokenId).encode(),
      maskedValue: amount.value ^ masks.valueMask(),
      maskedTokenId: u64le(amount.tokenId ^ masks.tokenIdMask()),
    },
    unmasked: { value: amount.value, tokenId: amount.tokenId, blinding },
  };
}

/**
 * Masks an amount in the format that new outputs use at a block version. Block versions 3 and later use version 2
 * masks, and earlier ones use version 1. Block versions 0 and 1 omit the token id.
 *
 * @throws TransactionError `TokenIdNotSupportedAtBlockVersion` (area `amount`) for a nonzero token id before block
 * version 2.
 */
export function maskAmountForBlockVersion(
  blockVersion: BlockVersion,
  amount: Amount,
  sharedSecret: Uint8Array,
): { readonly maskedAmount: MaskedAmount; readonly unmasked: UnmaskedAmount } {
  if (supports(blockVersion, "maskedAmountV2")) return maskAmount(2, amount, sharedSecret);
  if (supports(blockVersion, "maskedTokenId")) return maskAmount(1, amount, sharedSecret);
  if (amount.tokenId !== 0n) {
    throw new TransactionError(
      "amount",
      "TokenIdNotSupportedAtBlockVersion",
      `block version ${blockVersion} supports only token 0 in outputs`,
      { data: { blockVersion } },
    );
  }
  const masked = maskAmount(1, amount, sharedSecret);
  return { ...masked, maskedAmount: { ...masked.maskedAmount, maskedTokenId: new Uint8Array(0) } };
}

/**
 * Unmasks an amount with the output's 32-byte shared secret, checks it against the commitment, and returns it.
 *
 * @throws TransactionError in area `amount`: `InvalidMaskedTokenId` if the masked token id is not 8 bytes (version 1
 * also allows 0), or `InconsistentCommitment` if the secret is wrong or the amount was altered.
 */
export function recoverAmount(masked: MaskedAmount, sharedSecret: Uint8Array): UnmaskedAmount {
  return checked(masked, amountMasks(masked.version, sharedSecret), commitWithTable);
}

/**
 * Derives the 32-byte secret that unmasks a version 2 amount but reveals nothing else about the output. A swap offer
 * discloses this secret for its partial fill outputs.
 */
export function amountSharedSecret(sharedSecret: Uint8Array): Uint8Array {
  return blake2b512("mc_amount_shared_secret", sharedSecret).slice(0, 32);
}

/**
 * Unmasks a version 2 amount with its 32-byte amount shared secret, and returns it.
 *
 * @throws TransactionError in area `amount`: `AmountVersionTooOldForAmountSharedSecret` for a version 1 amount, or any
 * error from `recoverAmount`.
 */
export function recoverAmountWithAmountSharedSecret(
  masked: MaskedAmount,
  amountSecret: Uint8Array,
): UnmaskedAmount {
  if (masked.version === 1) {
    throw new TransactionError(
      "amount",
      "AmountVersionTooOldForAmountSharedSecret",
      "version 1 amounts have no amount shared secret",
    );
  }
  // The consensus enclave calls this for partial fills, so it must not use the per-token tables.
  return checked(masked, new MasksV2(amountSecret), commit);
}

/**
 * Rebuilds a masked amount from the fields stored in a Fog record. Every secret produces some amount, so the caller
 * must confirm the result against the CRC-32 of the commitment.
 *
 * @throws TransactionError `InvalidMaskedTokenId` (area `amount`).
 */
export function reconstructMaskedAmount(
  fields: MaskedFields,
  sharedSecret: Uint8Array,
): { readonly maskedAmount: MaskedAmount; readonly unmasked: UnmaskedAmount } {
  const { unmasked, commitment } = unmask(fields, amountMasks(fields.version, sharedSecret), commitWithTable);
  const { version, maskedValue, maskedTokenId } = fields;
  return { maskedAmount: { version, commitment, maskedValue, maskedTokenId }, unmasked };
}

/** Returns the masks for an output's 32-byte shared secret. Each mask is computed on demand. */
export function amountMasks(version: MaskedAmountVersion, sharedSecret: Uint8Array): AmountMasks {
  return version === 1 ? new MasksV1(sharedSecret) : new MasksV2(amountSharedSecret(sharedSecret));
}

/** Returns the unmasked token id. Throws `InvalidMaskedTokenId` (area `amount`) if it has the wrong length. */
export function unmaskTokenId({ version, maskedTokenId }: MaskedFields, masks: AmountMasks): bigint {
  // Outputs that predate token ids have an empty field, which means token 0. Version 2 amounts always have a token id.
  if (maskedTokenId.length === 0 && version === 1) return 0n;
  if (maskedTokenId.length !== 8) {
    throw new TransactionError(
      "amount",
      "InvalidMaskedTokenId",
      `expected a masked token id of 8 bytes, got ${maskedTokenId.length}`,
      {
        data: { found: maskedTokenId.length, required: 8 },
      },
    );
  }
  return readU64le(maskedTokenId) ^ masks.tokenIdMask();
}

function unmask(
  fields: MaskedFields,
  masks: AmountMasks,
  commitTo: typeof commit,
): { unmasked: UnmaskedAmount; commitment: Uint8Array } {
  const tokenId = unmaskTokenId(fields, masks);
  const value = fields.maskedValue ^ masks.valueMask();
  const blinding = masks.blinding();
  return { unmasked: { value, tokenId, blinding }, commitment: commitTo(value, blinding, tokenId).encode() };
}

function checked(masked: MaskedAmount, masks: AmountMasks, commitTo: typeof commit): UnmaskedAmount {
  const { unmasked, commitment } = unmask(masked, masks, commitTo);
  if (compareBytes(commitment, masked.commitment) !== 0) {
    throw new TransactionError(
      "amount",
      "InconsistentCommitment",
      "the unmasked amount does not match its commitment",
    );
  }
  return unmasked;
}

/** Returns whether two masked amounts have the same version and bytes. Two undefined amounts are equal. */
export function maskedAmountEquals(a: MaskedAmount | undefined, b: MaskedAmount | undefined): boolean {
  if (a === undefined || b === undefined) return a === b;
  return (
    a.version === b.version &&
    a.maskedValue === b.maskedValue &&
    compareBytes(a.commitment, b.commitment) === 0 &&
    compareBytes(a.maskedTokenId, b.maskedTokenId) === 0
  );
}

/** The version 1 masks: three tagged hashes of the shared secret. */
class MasksV1 implements AmountMasks {
  readonly #sharedSecret: Uint8Array;

  constructor(sharedSecret: Uint8Array) {
    this.#sharedSecret = sharedSecret;
  }

  tokenIdMask(): bigint {
    return readU64le(blake2b512("mc_amount_token_id", this.#sharedSecret));
  }

  /** Returns the value mask. Unlike the token id mask, it is taken from the *reduced* hash. */
  valueMask(): bigint {
    return readU64le(Scalar.fromBytesWide(blake2b512("mc_amount_value", this.#sharedSecret)).toBytes());
  }

  blinding(): Scalar {
    return Scalar.fromBytesWide(blake2b512("mc_amount_blinding", this.#sharedSecret));
  }
}

const BLINDING_FACTORS_SALT = new HmacSha512(utf8("mc_amount_blinding_factors"));
const VALUE_INFO = firstBlock("mc_amount_value");
const TOKEN_ID_INFO = firstBlock("mc_amount_token_id");
const BLINDING_INFO = firstBlock("mc_amount_blinding");

/** The version 2 masks: HKDF-SHA-512 of the amount shared secret, with one expansion per mask. */
class MasksV2 implements AmountMasks {
  readonly #expand: HmacSha512;

  constructor(amountSecret: Uint8Array) {
    // Scanning needs one mask for most outputs and all three for only a few. The extract step is therefore shared
    // between the masks, and the HMAC state for the salt is precomputed. Each expansion fits in the first output block
    // (RFC 5869 section 2.3).
    this.#expand = new HmacSha512(BLINDING_FACTORS_SALT.digest(amountSecret));
  }

  tokenIdMask(): bigint {
    return readU64le(this.#expand.digest(TOKEN_ID_INFO));
  }

  valueMask(): bigint {
    return readU64le(this.#expand.digest(VALUE_INFO));
  }

  blinding(): Scalar {
    return Scalar.fromBytesWide(this.#expand.digest(BLINDING_INFO));
  }
}

function firstBlock(info: string): Uint8Array {
  return concat(utf8(info), Uint8Array.of(1));
}

/**
 * The digest layout of a masked amount. Both versions have the same fields under different struct names, and the
 * version itself is not hashed (02 section 2.9.1).
 */
export const maskedAmountDigestible: Digestible<MaskedAmount> = d.transparent((masked) =>
  masked.version === 1 ? AMOUNT_V1 : AMOUNT_V2,
);

const AMOUNT_V1 = amountStruct("Amount");
const AMOUNT_V2 = amountStruct("MaskedAmountV2");

function amountStruct(name: string): Digestible<MaskedAmount> {
  return d.struct<MaskedAmount>(name, [
    ["commitment", d.ristretto],
    ["masked_value", d.u64],
    ["masked_token_id", d.bytesOf(8)],
  ]);
}

/** Defines the oneof field for a masked amount. Both cases use the same message, and the tag determines the version. */
export function maskedAmountOneof(tagOfV1: number, tagOfV2: number): Field<MaskedAmount | undefined> {
  return f.oneof<MaskedAmount>([
    { tag: tagOfV1, codec: maskedAmountCodec(1), holds: ({ version }) => version === 1 },
    { tag: tagOfV2, codec: maskedAmountCodec(2), holds: ({ version }) => version === 2 },
  ]);
}

function maskedAmountCodec(version: MaskedAmountVersion): Codec<MaskedAmount> {
  return message<MaskedAmount>("MaskedAmount", {
    version: f.constant(version),
    commitment: f.message(1, compressedRistrettoCodec),
    maskedValue: f.fixed64(2, { required: true }),
    maskedTokenId: f.bytes(3),
  });
}
