/**
 * Measures this project's oblivious maps. The comparison with `mc-oblivious` in docs/performance.md used a driver that
 * is not in this repository, and this setup:
 *
 * - The Rust map had the types and sizes of the reference's view store: a cuckoo table over Path ORAM, with 16-byte
 *   keys, 240-byte values and a stash of 32. It used heap storage, which omits the encryption that its enclave needs
 *   for large maps. It was compiled with Rust 1.95, link-time optimization and `target-cpu=skylake`, and without LVI
 *   hardening.
 * - `aligned-cmov` stores blocks with `vpmaskmovq`, which is slow on AMD processors. The modified build replaces each
 *   such store with a load, a blend and an unconditional store.
 * - Our map was full, and was queried with ten keys per call. The Rust map held 4,096 records, because filling it takes
 *   eight minutes. Its times did not change between 1,024 and 32,768 records. Half of the keys were present.
 * - Our load is a bulk load, which only a new map supports. `mc-oblivious` inserts each record obliviously, as ours
 *   does later.
 */
import { ObliviousMap } from "@mobilecoin-ts/oblivious";
import type { Figure } from "./figure.ts";

/** The entry sizes of Fog view's records, Fog ledger's key images and Fog ingest's per-user counters. */
const ENTRIES = {
  view: { keySize: 16, valueSize: 240 },
  "key-images": { keySize: 32, valueSize: 16 },
  users: { keySize: 32, valueSize: 8 },
} as const;

const LOAD_FACTOR = 0.75;
const LOAD_BATCH = 1024;
const KEYS_PER_QUERY = 10;

/**
 * Measures the CPU time per lookup in a map that is 75 % full, and verifies every result. Half of the keys are present.
 *
 * @param exponent The map's capacity is 2^`exponent`.
 */
export function lookupFigures(kind: "view" | "key-images", exponent: number, seconds: number): Figure[] {
  const { keySize, valueSize } = ENTRIES[kind];
  const map = new ObliviousMap({ keySize, valueSize, capacity: 2 ** exponent });
  const count = LOAD_FACTOR * 2 ** exponent;
  for (let first = 0; first < count; first += LOAD_BATCH) {
    const ids = Array.from({ length: Math.min(LOAD_BATCH, count - first) }, (_, i) => first + i + 1);
    map.load(encode(ids, keySize), encode(ids, valueSize));
  }
  const missing = new Uint8Array(valueSize);
  const query = () => {
    const ids = Array.from({ length: KEYS_PER_QUERY }, () => 1 + Math.floor(Math.random() * 2 * count));
    const { values } = map.lookUp(encode(ids, keySize), missing);
    const view = new DataView(values.buffer);
    if (ids.some((id, i) => view.getUint32(i * valueSize) !== (id <= count ? id : 0))) {
      throw new Error("a lookup returned the wrong value");
    }
  };
  const value = microsecondsPer(query, seconds, Number.POSITIVE_INFINITY) / KEYS_PER_QUERY;
  return [{ name: `map.${kind}.lookup.2^${exponent}`, value, unit: "µs" }];
}

/** Measures the CPU time of the counter access that an ingest enclave performs for each output. */
export function counterFigures(exponent: number, seconds: number): Figure[] {
  const map = new ObliviousMap({ ...ENTRIES.users, capacity: 2 ** exponent });
  const count = () => map.count(encode([1 + Math.floor(Math.random() * 1000)], ENTRIES.users.keySize));
  const value = microsecondsPer(count, seconds, 2 ** (exponent - 2));
  return [{ name: `map.users.count.2^${exponent}`, value, unit: "µs" }];
}

/** Returns the mean CPU time of an operation in the second of two equal rounds. The first one warms up the map. */
function microsecondsPer(operation: () => unknown, seconds: number, maxCount: number): number {
  const round = () => {
    operation();
    const [end, before] = [performance.now() + seconds * 500, process.cpuUsage()];
    let count = 0;
    for (; count < maxCount && performance.now() < end; count++) operation();
    const { user, system } = process.cpuUsage(before);
    return (user + system) / count;
  };
  round();
  return round();
}

function encode(ids: readonly number[], size: number): Uint8Array {
  const bytes = new Uint8Array(ids.length * size);
  const view = new DataView(bytes.buffer);
  for (const [i, id] of ids.entries()) view.setUint32(i * size, id);
  return bytes;
}
