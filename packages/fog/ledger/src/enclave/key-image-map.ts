import { u64le } from "@mobilecoin-ts/crypto";
import { ObliviousMap, type ObliviousMapOptions } from "@mobilecoin-ts/oblivious";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { FINDING_LENGTH, KEY_IMAGE_LENGTH } from "./findings.ts";

/** The length of a block index and a timestamp. */
const VALUE_LENGTH = 16;
const MISSING = new Uint8Array(VALUE_LENGTH).fill(0xff);

/** An oblivious map from spent key images to the block and time at which they were spent (07 section 2.9.1). */
export class KeyImageMap {
  readonly #map: ObliviousMap;

  /** @throws ObliviousError `Memory`, `Argument` */
  constructor(options: Pick<ObliviousMapOptions, "capacity" | "random">) {
    this.#map = new ObliviousMap({ ...options, keySize: KEY_IMAGE_LENGTH, valueSize: VALUE_LENGTH });
  }

  /** Adds a block's key images. Adding them again has no effect. @throws ObliviousError `Full`, `StashFull` */
  add(keyImages: readonly Uint8Array[], blockIndex: BlockIndex, timestamp: bigint): void {
    const value = new Uint8Array(VALUE_LENGTH);
    value.set(u64le(blockIndex));
    value.set(u64le(timestamp), 8);
    for (const keyImage of keyImages) this.#map.set(mapKeys([keyImage]), value);
  }

  /** Looks up key images and returns their findings. @throws ObliviousError `StashFull` */
  find(keyImages: readonly Uint8Array[]): Uint8Array {
    const { codes, values } = this.#map.lookUp(mapKeys(keyImages), MISSING);
    const findings = new Uint8Array(keyImages.length * FINDING_LENGTH);
    codes.forEach((code, i) => {
      findings.set(values.subarray(i * VALUE_LENGTH, (i + 1) * VALUE_LENGTH), i * FINDING_LENGTH);
      findings[i * FINDING_LENGTH + VALUE_LENGTH] = findingCode(code);
    });
    return findings;
  }
}

/** Converts the map's codes 0, 1 and 3 to the client codes 1 (spent), 2 (not spent) and 3 (error). */
function findingCode(found: number): number {
  return found + 1 - (found >> 1);
}

/**
 * Converts key images to map keys by inverting their first byte. The map reserves the all-zero key, but all zeros is a
 * valid key image. After the inversion, the only input that maps to the reserved key is not a curve point.
 */
function mapKeys(keyImages: readonly Uint8Array[]): Uint8Array {
  const keys = new Uint8Array(keyImages.length * KEY_IMAGE_LENGTH);
  keyImages.forEach((keyImage, i) => {
    keys.set(keyImage, i * KEY_IMAGE_LENGTH);
    keys[i * KEY_IMAGE_LENGTH] = ~keyImage[0]!;
  });
  return keys;
}
