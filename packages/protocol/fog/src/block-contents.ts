/**
 * Held responses travel outside the enclaves, so a proxy could alter them. A block's contents therefore carry a signature by
 * the report key. It covers the chain id and the block's index, and its context differs from that of reports.
 */
import { concat, d, digest32, ed25519Sign, ed25519VerifyStrict } from "@mobilecoin-ts/crypto";
import { type Codec, f, message } from "@mobilecoin-ts/wire";

/** The public contents of a block, which are equal for all wallets. */
export interface BlockContents {
  /** The number of outputs in this block and all earlier ones. */
  readonly cumulativeTxOutCount: bigint;
  /** The encoded outputs. */
  readonly txOuts: readonly Uint8Array[];
  /** 32 bytes each. */
  readonly keyImages: readonly Uint8Array[];
  /** The time in Fog view's records, in Unix seconds, or `NO_TIMESTAMP`. */
  readonly timestamp: bigint;
  /** The time in key image results. It differs from `timestamp` only if the block will never have one. */
  readonly spendTimestamp: bigint;
}

/** Identifies a block. The wallet knows both values, so they are signed but not sent. */
export interface BlockPosition {
  readonly chainId: string;
  readonly index: bigint;
}

/** The most blocks and bytes that one response carries. Beyond them, queries cost a small wallet much less. */
export const MAX_CONTENTS = { blocks: 8, bytes: 16 * 1024 };

const SIGNATURE_LENGTH = 64;

const contentsCodec: Codec<BlockContents> = message("BlockContents", {
  cumulativeTxOutCount: f.uint64(1),
  txOuts: f.repeatedBytes(2),
  keyImages: f.repeatedBytes(3),
  timestamp: f.uint64(4),
  spendTimestamp: f.uint64(5),
});

const signedDigestible = d.struct<BlockPosition & { readonly encoded: Uint8Array }>("BlockContents", [
  ["chain_id", d.str, { key: "chainId", neverOmit: true }],
  ["index", d.u64],
  ["contents", d.bytes, { key: "encoded", neverOmit: true }],
]);

function digestContents({ chainId, index }: BlockPosition, encoded: Uint8Array): Uint8Array {
  return digest32("mobilecoin-ts Fog block contents", signedDigestible, { chainId, index, encoded });
}

/** Returns a block's entry in a held response: the signature by the report key (32 bytes), followed by the contents. */
export function signBlockContents(
  position: BlockPosition,
  contents: BlockContents,
  leafPrivateKey: Uint8Array,
): Uint8Array {
  const encoded = contentsCodec.encode(contents);
  return concat(ed25519Sign(leafPrivateKey, digestContents(position, encoded)), encoded);
}

/**
 * Returns the contents of a held response's entry, or undefined unless the report key signed them for this position.
 *
 * @throws WireError if the signed contents are malformed.
 */
export function openBlockContents(
  position: BlockPosition,
  signed: Uint8Array,
  leafPublicKey: Uint8Array,
): BlockContents | undefined {
  if (signed.length < SIGNATURE_LENGTH) return undefined;
  const signature = signed.subarray(0, SIGNATURE_LENGTH);
  const encoded = signed.subarray(SIGNATURE_LENGTH);
  if (!ed25519VerifyStrict(leafPublicKey, digestContents(position, encoded), signature)) return undefined;
  return contentsCodec.decode(encoded);
}

/** Returns whether these signed blocks are within `MAX_CONTENTS`. */
export function fitsResponse(blocks: readonly Uint8Array[]): boolean {
  const bytes = blocks.reduce((sum, { length }) => sum + length, 0);
  return blocks.length <= MAX_CONTENTS.blocks && bytes <= MAX_CONTENTS.bytes;
}
