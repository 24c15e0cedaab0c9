import {
  type Awaitable,
  createStoreMap,
  type LookUpAnswers,
  mapResult,
  type ObliviousMapOptions,
  type PartitionThreads,
  type StoreMap,
} from "@mobilecoin-ts/oblivious";
import { KEY_IMAGE_LENGTH, SPEND_LENGTH, type SpentBlocks } from "../calls/index.ts";
import { FINDING_LENGTH } from "./findings.ts";

const MISSING = new Uint8Array(SPEND_LENGTH).fill(0xff);

/** An oblivious map from spent key images to the block and time at which they were spent (07 section 2.9.1). */
export class KeyImageMap {
  readonly #map: StoreMap;

  /** @throws ObliviousError `Memory`, `Argument` */
  constructor(options: Pick<ObliviousMapOptions, "capacity" | "random">, threads?: PartitionThreads) {
    this.#map = createStoreMap({ ...options, keySize: KEY_IMAGE_LENGTH, valueSize: SPEND_LENGTH }, threads);
  }

  /** Settles when a partitioned map's memory is allocated. */
  get opened(): Promise<unknown> | undefined {
    return this.#map.opened;
  }

  /** Adds packed key images. Adding them again changes no result. @throws ObliviousError `Full`, `Argument`, `StashFull` */
  add({ keyImages, spends }: Pick<SpentBlocks, "keyImages" | "spends">): Awaitable<void> {
    return this.#map.load(toMapKeys(new Uint8Array(keyImages)), spends);
  }

  /** Completes the bulk load of the key images added so far. @throws ObliviousError `StashFull` */
  finishLoading(): Awaitable<void> {
    return this.#map.finishLoading();
  }

  /** Looks up key images and returns their findings. @throws ObliviousError `StashFull` */
  find(keyImages: readonly Uint8Array[]): Awaitable<Uint8Array> {
    const keys = new Uint8Array(keyImages.length * KEY_IMAGE_LENGTH);
    for (const [i, keyImage] of keyImages.entries()) keys.set(keyImage, i * KEY_IMAGE_LENGTH);
    return mapResult(this.#map.lookUp(toMapKeys(keys), MISSING), packFindings);
  }
}

function packFindings({ codes, values }: LookUpAnswers): Uint8Array {
  const findings = new Uint8Array(codes.length * FINDING_LENGTH);
  codes.forEach((code, i) => {
    findings.set(values.subarray(i * SPEND_LENGTH, (i + 1) * SPEND_LENGTH), i * FINDING_LENGTH);
    findings[i * FINDING_LENGTH + SPEND_LENGTH] = findingCode(code);
  });
  return findings;
}

/** Converts the map's codes 0, 1 and 3 to the client codes 1 (spent), 2 (not spent) and 3 (error). */
function findingCode(found: number): number {
  return found + 1 - (found >> 1);
}

/**
 * Converts concatenated key images to map keys in place, by inverting the first byte of each. The map reserves the
 * all-zero key, but all zeros is a valid key image. After the inversion, the only input that maps to the reserved key
 * is not a curve point.
 */
function toMapKeys(keys: Uint8Array): Uint8Array {
  for (let at = 0; at < keys.length; at += KEY_IMAGE_LENGTH) keys[at]! ^= 0xff;
  return keys;
}
