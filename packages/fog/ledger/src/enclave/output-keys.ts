/** Converts requested indexes and new tiles to the keys of the oblivious maps. */
import type { ObliviousMap } from "@mobilecoin-ts/oblivious";
import { OUTPUT_KEY_SIZE } from "../calls/index.ts";

/** Writes the key of a page (tier 0) or a tile. No key is all zeros, which the map reserves. */
export function writeKey(keys: Uint8Array, i: number, tier: number, position: number): void {
  const at = i * OUTPUT_KEY_SIZE;
  for (let byte = 0; byte < 4; byte++) keys[at + byte] = position >> (8 * byte);
  keys[at + 4] = tier + 1;
}

/** Collects the entries that one call adds to a map. */
export class NewEntries {
  readonly #keys: Uint8Array;
  readonly #values: Uint8Array;
  readonly #valueSize: number;
  #count = 0;

  constructor(maxCount: number, valueSize: number) {
    this.#keys = new Uint8Array(maxCount * OUTPUT_KEY_SIZE);
    this.#values = new Uint8Array(maxCount * valueSize);
    this.#valueSize = valueSize;
  }

  add(tier: number, position: number, value: Uint8Array): void {
    writeKey(this.#keys, this.#count, tier, position);
    this.#values.set(value, this.#count++ * this.#valueSize);
  }

  loadInto(map: ObliviousMap): void {
    const count = this.#count;
    map.load(
      this.#keys.subarray(0, count * OUTPUT_KEY_SIZE),
      this.#values.subarray(0, count * this.#valueSize),
    );
  }
}

/** Returns all ones if a little-endian 64-bit index is below `count`, and the index if so. Both are otherwise zero. */
export function locate(bytes: Uint8Array, count: number): { exists: number; index: number } {
  const low = bytes[0]! | (bytes[1]! << 8) | (bytes[2]! << 16) | ((bytes[3]! & 0x3f) << 24);
  const high = (bytes[3]! >> 6) | bytes[4]! | bytes[5]! | bytes[6]! | bytes[7]!;
  const exists = ((high - 1) & (low - count)) >> 31;
  return { exists, index: low & exists };
}
