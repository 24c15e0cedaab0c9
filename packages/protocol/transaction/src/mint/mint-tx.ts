import {
  type Digestible,
  d,
  digest32,
  multiSigDigestible,
  type SignerSet,
  signerSetDigestible,
} from "@mobilecoin-ts/crypto";
import { type Codec, type Field, f, fixedBytes, message } from "@mobilecoin-ts/wire";
import { ed25519PublicCodec, ristrettoPublicCodec } from "../tx-out/key-codecs.ts";
import { encryptedFogHintCodec } from "../tx-out/tx-out.ts";

/** A request to mint tokens to an address under an active mint configuration (02 section 2.21; MCIP 37, 53). */
export interface MintTxPrefix {
  readonly tokenId: bigint;
  /** The amount to mint, in the token's smallest unit. */
  readonly amount: bigint;
  /** The recipient's view public key, as a valid 32-byte compressed point. */
  readonly viewPublicKey: Uint8Array;
  /** The recipient's spend public key, as a valid 32-byte compressed point. */
  readonly spendPublicKey: Uint8Array;
  /** A 64-byte nonce that can be used only once per token. */
  readonly nonce: Uint8Array;
  /** The first block index at which the transaction is no longer valid. */
  readonly tombstoneBlock: bigint;
  /** The 84-byte encrypted Fog hint. Requires block version 3 or later. */
  readonly eFogHint: Uint8Array | undefined;
}

export interface MintTx {
  readonly prefix: MintTxPrefix;
  /** The 64-byte Ed25519 signatures over the prefix digest. */
  readonly signature: readonly Uint8Array[];
}

/** The signers who may mint a token, and their limit. */
export interface MintConfig {
  readonly tokenId: bigint;
  readonly signerSet: SignerSet;
  /** The lifetime mint limit of this configuration, in the token's smallest unit. */
  readonly mintLimit: bigint;
}

/** A request to replace a token's mint configurations. An empty list disables minting (02 section 2.21). */
export interface MintConfigTxPrefix {
  readonly tokenId: bigint;
  readonly configs: readonly MintConfig[];
  /** A 64-byte nonce that can be used only once per token. It is tracked separately from mint transaction nonces. */
  readonly nonce: Uint8Array;
  readonly tombstoneBlock: bigint;
  /** The combined mint limit across all configurations. */
  readonly totalMintLimit: bigint;
}

export interface MintConfigTx {
  readonly prefix: MintConfigTxPrefix;
  /** The 64-byte Ed25519 signatures of the token's governors over the prefix digest. */
  readonly signature: readonly Uint8Array[];
}

/** A mint configuration transaction in a block, with the governors it was checked against. */
export interface ValidatedMintConfigTx {
  readonly mintConfigTx: MintConfigTx;
  readonly signerSet: SignerSet;
}

const mintTxPrefixDigestible: Digestible<MintTxPrefix> = d.struct<MintTxPrefix>("MintTxPrefix", [
  ["token_id", d.u64],
  ["amount", d.u64],
  ["view_public_key", d.ristretto],
  ["spend_public_key", d.ristretto],
  ["nonce", d.bytes],
  ["tombstone_block", d.u64],
  ["e_fog_hint", d.option(d.bytes)],
]);

export const mintTxDigestible: Digestible<MintTx> = d.struct<MintTx>("MintTx", [
  ["prefix", mintTxPrefixDigestible],
  ["signature", multiSigDigestible],
]);

const mintConfigDigestible: Digestible<MintConfig> = d.struct<MintConfig>("MintConfig", [
  ["token_id", d.u64],
  ["signer_set", signerSetDigestible],
  ["mint_limit", d.u64],
]);

const mintConfigTxPrefixDigestible: Digestible<MintConfigTxPrefix> = d.struct<MintConfigTxPrefix>(
  "MintConfigTxPrefix",
  [
    ["token_id", d.u64],
    ["configs", d.list(mintConfigDigestible)],
    ["nonce", d.bytes],
    ["tombstone_block", d.u64],
    ["total_mint_limit", d.u64],
  ],
);

export const mintConfigTxDigestible: Digestible<MintConfigTx> = d.struct<MintConfigTx>("MintConfigTx", [
  ["prefix", mintConfigTxPrefixDigestible],
  ["signature", multiSigDigestible],
]);

export const validatedMintConfigTxDigestible: Digestible<ValidatedMintConfigTx> =
  d.struct<ValidatedMintConfigTx>("ValidatedMintConfigTx", [
    ["mint_config_tx", mintConfigTxDigestible],
    ["signer_set", signerSetDigestible],
  ]);

/** Returns the 32-byte digest that the minters sign. */
export function mintTxPrefixHash(prefix: MintTxPrefix): Uint8Array {
  return digest32("mc_mint_tx_prefix", mintTxPrefixDigestible, prefix);
}

/** Returns the 32-byte digest that the governors sign. */
export function mintConfigTxPrefixHash(prefix: MintConfigTxPrefix): Uint8Array {
  return digest32("mc_mint_config_tx_prefix", mintConfigTxPrefixDigestible, prefix);
}

/** The codec for signer sets. The decoder's depth limit bounds how deeply they can be nested. */
export const signerSetCodec: Codec<SignerSet> = message<SignerSet>("Ed25519SignerSet", {
  individualSigners: f.repeated(1, ed25519PublicCodec),
  multiSigners: f.repeated(3, () => signerSetCodec),
  threshold: f.uint32(2),
});

const multiSigCodec = message<{ readonly signatures: readonly Uint8Array[] }>("Ed25519MultiSig", {
  signatures: f.repeated(1, fixedBytes("Ed25519Signature", 64)),
});

/** Defines a multi-signature field. On the wire it is a message that wraps a list, but records store only the list. */
function multiSigField(tag: number): Field<readonly Uint8Array[]> {
  const inner = f.message(tag, multiSigCodec);
  return {
    tags: inner.tags,
    isOneof: false,
    initial: () => inner.initial().signatures,
    write: (writer, signatures, order) => inner.write(writer, { signatures }, order),
    read: (reader, readTag, wireType, signatures, state) =>
      inner.read(reader, readTag, wireType, { signatures }, state).signatures,
  };
}

const mintTxPrefixCodec: Codec<MintTxPrefix> = message<MintTxPrefix>("MintTxPrefix", {
  tokenId: f.uint64(1),
  amount: f.uint64(2),
  viewPublicKey: f.message(3, ristrettoPublicCodec),
  spendPublicKey: f.message(4, ristrettoPublicCodec),
  nonce: f.bytes(5),
  tombstoneBlock: f.uint64(6),
  eFogHint: f.message(7, encryptedFogHintCodec, { optional: true }),
});

export const mintTxCodec: Codec<MintTx> = message<MintTx>("MintTx", {
  prefix: f.message(1, mintTxPrefixCodec),
  signature: multiSigField(2),
});

export const mintConfigCodec: Codec<MintConfig> = message<MintConfig>("MintConfig", {
  tokenId: f.uint64(1),
  signerSet: f.message(2, signerSetCodec),
  mintLimit: f.uint64(3),
});

const mintConfigTxPrefixCodec: Codec<MintConfigTxPrefix> = message<MintConfigTxPrefix>("MintConfigTxPrefix", {
  tokenId: f.uint64(1),
  configs: f.repeated(2, mintConfigCodec),
  nonce: f.bytes(3),
  tombstoneBlock: f.uint64(4),
  totalMintLimit: f.uint64(5),
});

export const mintConfigTxCodec: Codec<MintConfigTx> = message<MintConfigTx>("MintConfigTx", {
  prefix: f.message(1, mintConfigTxPrefixCodec),
  signature: multiSigField(2),
});

export const validatedMintConfigTxCodec: Codec<ValidatedMintConfigTx> = message<ValidatedMintConfigTx>(
  "ValidatedMintConfigTx",
  {
    mintConfigTx: f.message(1, mintConfigTxCodec),
    signerSet: f.message(2, signerSetCodec),
  },
);
