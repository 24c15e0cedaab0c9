import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { WrongField } from "./report.ts";

/** A mutable scalar in a record, with its path. */
interface Leaf {
  readonly path: string;
  readonly bits: number;
  flip(bit: number): void;
  text(): string;
}

type Holder = { [key: string]: unknown };

/**
 * Locates a single-bit corruption by flipping each bit in turn until `holds` accepts the record. The result is
 * unambiguous, because only the original record matches the hash. Returns undefined if more than one bit changed, or if
 * the search would need more than `maxTries` attempts.
 */
export function changedBit<T extends object>(
  record: T,
  holds: (record: T) => boolean,
  maxTries: number,
): WrongField | undefined {
  const copy = copyOf(record) as T;
  const leaves = leavesOf(copy as Holder, "");
  if (leaves.reduce((sum, { bits }) => sum + bits, 0) > maxTries) return undefined;
  for (const leaf of leaves) {
    const stated = leaf.text();
    for (let bit = 0; bit < leaf.bits; bit++) {
      leaf.flip(bit);
      if (holds(copy)) return { field: leaf.path, stated, right: leaf.text() };
      leaf.flip(bit);
    }
  }
  return undefined;
}

function copyOf(value: unknown): unknown {
  if (value instanceof Uint8Array) return value.slice();
  if (Array.isArray(value)) return value.map(copyOf);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, copyOf(inner)]));
}

function leavesOf(holder: Holder, path: string): Leaf[] {
  return Object.entries(holder).flatMap(([key, value]) => {
    const at = Array.isArray(holder) ? `${path}[${key}]` : path === "" ? key : `${path}.${key}`;
    if (value instanceof Uint8Array) return bytesLeaf(value, at);
    if (typeof value === "bigint") return numberLeaf(holder, key, at);
    return typeof value === "object" && value !== null ? leavesOf(value as Holder, at) : [];
  });
}

function bytesLeaf(bytes: Uint8Array, path: string): Leaf {
  return {
    path,
    bits: 8 * bytes.length,
    flip: (bit) => {
      bytes[bit >> 3] = bytes[bit >> 3]! ^ (1 << (bit & 7));
    },
    text: () => bytesToHex(bytes),
  };
}

function numberLeaf(holder: Holder, key: string, path: string): Leaf {
  return {
    path,
    bits: 64,
    flip: (bit) => {
      holder[key] = (holder[key] as bigint) ^ (1n << BigInt(bit));
    },
    text: () => `${holder[key]}`,
  };
}
