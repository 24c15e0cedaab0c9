/** Generates outputs and key images from their index alone, so that several threads can build one chain. */
import { AccountKey } from "@mobilecoin-ts/account";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import { type BlockContents, blockContentsHash } from "@mobilecoin-ts/ledger";
import { blockVersion, createTxOut, type TxOut, txOutHash } from "@mobilecoin-ts/transaction";
import { scatteredKey } from "./scattered-key.ts";

export interface ChainShape {
  /** The number of outputs in a block, which is also its number of key images. */
  readonly outputsPerBlock: number;
  /** The number of recent outputs whose public keys are valid points, so that wallets can scan them. */
  readonly scannableOutputs: number;
  readonly secondsPerBlock: bigint;
}

const KEY_IMAGES = 0;
const PUBLIC_KEYS = 1;

const recipient = AccountKey.fromRootEntropy(new Uint8Array(32).fill(1)).defaultSubaddress;

/**
 * An output that belongs to an unrelated account. All generated outputs are copies of it with different public keys.
 */
export const TEMPLATE: TxOut = createTxOut({
  blockVersion: blockVersion(2),
  amount: { value: 1n, tokenId: 0n },
  recipient,
  eFogHint: new Uint8Array(84),
  random: (length) => new Uint8Array(length).fill(1),
}).txOut;

/** One unit of work for a thread: a range of blocks with `outputsPerBlock` outputs each. */
export interface ChainPart {
  /** The index of the first output. */
  readonly first: number;
  readonly blockCount: number;
  readonly outputsPerBlock: number;
  /**
   * Whether public keys are valid points, which wallet scanning requires. The ledger itself accepts arbitrary bytes.
   */
  readonly arePoints: boolean;
}

/**
 * The data of a chain part that does not depend on earlier blocks. Each array holds 32 bytes per output or per block.
 */
export interface MadePart extends ChainPart {
  readonly publicKeys: Uint8Array;
  readonly outputHashes: Uint8Array;
  /** The key images. The origin block has none. */
  readonly keyImages: Uint8Array;
  readonly contentsHashes: Uint8Array;
}

/** Returns valid, distinct public keys for `count` outputs, starting at the output index `first`. */
export function pointsFrom(first: number, count: number): Uint8Array[] {
  let point = Point.multiplyBasePublic(Scalar.fromBigInt(BigInt(first + 1)));
  const points = Array.from({ length: count }, () => {
    const before = point;
    point = point.add(Point.BASE);
    return before;
  });
  return Point.encodeBatch(points);
}

function keysFrom(series: number, first: number, count: number): Uint8Array[] {
  return Array.from({ length: count }, (_, i) => scatteredKey(series, first + i));
}

/**
 * Returns the contents of a block that creates `count` outputs and, unless it is the origin block, spends the same
 * number.
 */
export function contentsOf(
  first: number,
  count: number,
  publicKeys = pointsFrom(first, count),
): BlockContents {
  return {
    keyImages: first === 0 ? [] : keysFrom(KEY_IMAGES, first, count),
    outputs: publicKeys.map((publicKey) => ({ ...TEMPLATE, publicKey })),
    validatedMintConfigTxs: [],
    mintTxs: [],
  };
}

export function makePart(part: ChainPart): MadePart {
  const count = part.blockCount * part.outputsPerBlock;
  const publicKeys = part.arePoints
    ? pointsFrom(part.first, count)
    : keysFrom(PUBLIC_KEYS, part.first, count);
  const blocks = Array.from({ length: part.blockCount }, (_, i) => {
    const start = i * part.outputsPerBlock;
    const keys = publicKeys.slice(start, start + part.outputsPerBlock);
    return contentsOf(part.first + start, part.outputsPerBlock, keys);
  });
  return {
    ...part,
    publicKeys: joined(publicKeys),
    outputHashes: joined(blocks.flatMap(({ outputs }) => outputs.map(txOutHash))),
    keyImages: joined(blocks.flatMap(({ keyImages }) => keyImages)),
    contentsHashes: joined(blocks.map(blockContentsHash)),
  };
}

function joined(parts: readonly Uint8Array[]): Uint8Array {
  return new Uint8Array(Buffer.concat(parts));
}
