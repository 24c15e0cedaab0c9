import { concat, readU64be, u64be } from "@mobilecoin-ts/crypto";
import { type Codec, f, mapped, message } from "@mobilecoin-ts/wire";

/** An output whose amount is known because it was minted or because its view key is available. */
export interface OpenedOutput {
  /** The position among the block's outputs. */
  readonly position: number;
  readonly purpose: (typeof PURPOSES)[number];
  readonly tokenId: bigint;
  readonly value: bigint;
}

const PURPOSES = ["mint", "burn", "fee"] as const;

/** The data that the index stores per block. Everything else is in the ledger. */
export interface BlockRow {
  readonly outputCount: number;
  readonly keyImageCount: number;
  readonly mintCount: number;
  readonly mintConfigCount: number;
  /** The number of key images in the chain, including this block's. */
  readonly cumulativeKeyImageCount: bigint;
  /** The cumulative number of blocks that contain payments but have no fee output that the explorer could decrypt. */
  readonly cumulativeHiddenFeeCount: bigint;
  readonly opened: readonly OpenedOutput[];
}

/** A record with one enum field stored as a number. */
type Numbered<T, Name extends keyof T> = Omit<T, Name> & { readonly [Member in Name]: number };

const openedCodec: Codec<OpenedOutput> = mapped(
  message<Numbered<OpenedOutput, "purpose">>("OpenedOutput", {
    position: f.uint32(1),
    purpose: f.uint32(2),
    tokenId: f.uint64(3),
    value: f.uint64(4),
  }),
  (output) => ({ ...output, purpose: PURPOSES[output.purpose] ?? "fee" }),
  (output) => ({ ...output, purpose: PURPOSES.indexOf(output.purpose) }),
);

export const blockRowCodec: Codec<BlockRow> = message<BlockRow>("BlockRow", {
  outputCount: f.uint32(1),
  keyImageCount: f.uint32(2),
  mintCount: f.uint32(3),
  mintConfigCount: f.uint32(4),
  cumulativeKeyImageCount: f.uint64(5),
  cumulativeHiddenFeeCount: f.uint64(6),
  opened: f.repeated(7, openedCodec),
});

/** An event that affects a token's supply, with the running totals after it. */
export interface TokenEventRow {
  readonly kind: (typeof EVENT_KINDS)[number];
  readonly blockIndex: bigint;
  /** The amount in the token's smallest unit, or 0 for a mint configuration event. */
  readonly amount: bigint;
  /** The running totals of minted and burned amounts, which may exceed 2^64. */
  readonly minted: bigint;
  readonly burned: bigint;
  readonly mintCount: bigint;
  readonly burnCount: bigint;
  /** The index of the block with the latest mint configuration, or undefined if the token has none. */
  readonly configBlock: bigint | undefined;
}

const EVENT_KINDS = ["mint", "burn", "mintConfig"] as const;

interface StoredEvent extends Numbered<Omit<TokenEventRow, "minted" | "burned" | "configBlock">, "kind"> {
  readonly minted: Uint8Array;
  readonly burned: Uint8Array;
  /** `configBlock` plus one, or 0 if the token has no configuration. */
  readonly configBlockCount: bigint;
}

export const tokenEventCodec: Codec<TokenEventRow> = mapped(
  message<StoredEvent>("TokenEvent", {
    kind: f.uint32(1),
    blockIndex: f.uint64(2),
    amount: f.uint64(3),
    minted: f.bytes(4),
    burned: f.bytes(5),
    mintCount: f.uint64(6),
    burnCount: f.uint64(7),
    configBlockCount: f.uint64(8),
  }),
  ({ configBlockCount, ...event }) => ({
    ...event,
    kind: EVENT_KINDS[event.kind] ?? "mintConfig",
    minted: readSum(event.minted),
    burned: readSum(event.burned),
    configBlock: configBlockCount === 0n ? undefined : configBlockCount - 1n,
  }),
  ({ configBlock, ...event }) => ({
    ...event,
    kind: EVENT_KINDS.indexOf(event.kind),
    minted: sumBytes(event.minted),
    burned: sumBytes(event.burned),
    configBlockCount: configBlock === undefined ? 0n : configBlock + 1n,
  }),
);

/** Encodes a sum of amounts, which may exceed 2^64, in 16 bytes. An empty array decodes as zero. */
export function sumBytes(sum: bigint): Uint8Array {
  return concat(u64be(sum >> 64n), u64be(sum & 0xffff_ffff_ffff_ffffn));
}

export function readSum(bytes: Uint8Array): bigint {
  return bytes.length === 0 ? 0n : (readU64be(bytes) << 64n) | readU64be(bytes, 8);
}
