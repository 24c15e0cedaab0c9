/** The formats of deposit cursors. A cursor identifies a set of deposits, so it has the same meaning in every store. */
import type { DepositRecord } from "../model/records/deposit-record.ts";
import { formatReleasedMark, parseReleasedMark, type ReleasedMark } from "./migrations/released-cursors.ts";

/** Identifies the set of deposits that a feed reader has received. */
export interface ReceivedSet {
  readonly count: number;
  /**
   * The sum of the deposits' weights (see `weightOf`), modulo 2^128. It does not depend on the order of the deposits.
   */
  readonly digest: bigint;
}

export type Mark = ReceivedSet | ReleasedMark;

/**
 * Identifies an alternative order for the feed's first `length` rows. In this order, the deposits that `origin`
 * identifies come first.
 */
export interface Detour {
  readonly origin: Mark;
  readonly length: number;
}

export interface ParsedCursor {
  readonly mark: Mark;
  readonly detour: Detour | undefined;
}

const RECEIVED_SET = /^([1-9]\d{0,14})\.([0-9a-f]{32})$/;
const WITH_DETOUR = /^([^~]+)~([^~]+)~(\d{1,15})$/;

const weightBytes = new DataView(new ArrayBuffer(16));

/**
 * Returns a deposit's weight, which is the value that it adds to a digest. The weight is the first 16 bytes of the
 * deposit's public key.
 */
export function weightOf({ publicKey }: Pick<DepositRecord, "publicKey">): bigint {
  // Copy byte by byte, because reading `publicKey.buffer` would make V8 move each small array into a separate native
  // allocation.
  for (let i = 0; i < 16; i++) weightBytes.setUint8(i, publicKey[i]!);
  return (weightBytes.getBigUint64(0) << 64n) | weightBytes.getBigUint64(8);
}

/** Reduces a sum or difference of weights to a digest. */
export function toDigest(sum: bigint): bigint {
  return BigInt.asUintN(128, sum);
}

export function formatCursor(mark: Mark, detour?: Detour): string {
  const text =
    "digest" in mark
      ? `${mark.count}.${mark.digest.toString(16).padStart(32, "0")}`
      : formatReleasedMark(mark);
  return detour === undefined ? text : `${text}~${formatCursor(detour.origin)}~${detour.length}`;
}

/** Parses a cursor. Returns undefined if the string is not a cursor. */
export function parseCursor(cursor: string): ParsedCursor | undefined {
  const [, own = cursor, originText, length] = WITH_DETOUR.exec(cursor) ?? [];
  const mark = parseMark(own);
  if (mark === undefined) return undefined;
  if (originText === undefined) return { mark, detour: undefined };
  const origin = parseMark(originText);
  return origin && { mark, detour: { origin, length: Number(length) } };
}

function parseMark(text: string): Mark | undefined {
  const [, count, digest] = RECEIVED_SET.exec(text) ?? [];
  return digest === undefined
    ? parseReleasedMark(text)
    : { count: Number(count), digest: BigInt(`0x${digest}`) };
}
