import { type LookUpAnswers, ObliviousMap, outsideMemory } from "@mobilecoin-ts/oblivious";
import type { Figure } from "./figure.ts";

/**
 * The largest capacity that fits in one WebAssembly memory. Larger maps store their lower levels outside it, encrypted.
 */
const MAX_INTERNAL_CAPACITY = 2 ** 20;

/** The size of a Fog view record. The reference implementation's map was benchmarked with these sizes too. */
const VIEW = { keySize: 16, valueSize: 240 };
/** The size of a per-user counter in Fog ingest. */
const USERS = { keySize: 32, valueSize: 8 };

/** The maximum load factor and entry count. The cost of an operation depends only on the map's capacity. */
const LOAD = 0.7;
const MAX_ENTRIES = 50_000;

/**
 * Measures lookup time, insert time and memory for a map with a capacity of 2^`exponent` records.
 *
 * @param seconds How long to repeat the lookups.
 */
export function mapFigures(exponent: number, seconds: number): Figure[] {
  const capacity = 2 ** exponent;
  const size = `2^${exponent}`;
  const before = process.memoryUsage().rss;
  const records = new ObliviousMap({
    ...VIEW,
    capacity,
    ...(capacity > MAX_INTERNAL_CAPACITY ? { outside: outsideMemory() } : {}),
  });
  const entries = Math.min(Math.floor(LOAD * capacity), MAX_ENTRIES);
  const insertMs = fill(records, entries, VIEW);
  const memory = (process.memoryUsage().rss - before) / 2 ** 20;
  const missing = new Uint8Array(VIEW.valueSize);
  let found: LookUpAnswers | undefined;
  const readMs = repeated(seconds, (i) => {
    // Half of the keys exist in the map.
    found = records.lookUp(keyOf(i % 2 === 0 ? i % entries : capacity + i, VIEW.keySize), missing);
  });
  if (found === undefined) throw new Error("no lookups were performed");
  return [
    { name: `map.read.${size}`, value: readMs, unit: "ms" },
    { name: `map.insert.${size}`, value: insertMs, unit: "ms" },
    { name: `map.memory.${size}`, value: memory, unit: "MiB" },
  ];
}

/**
 * Measures the counter access that an ingest enclave performs for each output, in a map with a capacity of
 * 2^`exponent`.
 */
export function ingestAccessFigure(exponent: number, seconds: number): Figure {
  const capacity = 2 ** exponent;
  const users = new ObliviousMap({
    ...USERS,
    capacity,
    ...(capacity > MAX_INTERNAL_CAPACITY ? { outside: outsideMemory() } : {}),
  });
  fill(users, Math.min(capacity / 2, MAX_ENTRIES), USERS);
  const value = repeated(seconds, (i) => users.count(keyOf(i % 1000, USERS.keySize)), capacity / 4);
  return { name: `ingest.access.2^${exponent}`, value, unit: "ms" };
}

/** Inserts `entries` records and returns the milliseconds per insert. */
function fill(map: ObliviousMap, entries: number, { keySize, valueSize }: typeof VIEW): number {
  const value = new Uint8Array(valueSize).fill(7);
  const start = performance.now();
  for (let i = 0; i < entries; i++) map.set(keyOf(i, keySize), value);
  return (performance.now() - start) / entries;
}

function repeated(
  seconds: number,
  operation: (i: number) => unknown,
  maxCount = Number.POSITIVE_INFINITY,
): number {
  const start = performance.now();
  let count = 0;
  while (count < maxCount && performance.now() - start < seconds * 1000) operation(count++);
  return (performance.now() - start) / count;
}

function keyOf(i: number, length: number): Uint8Array {
  const key = new Uint8Array(length);
  new DataView(key.buffer).setUint32(0, i + 1);
  key[length - 1] = 1;
  return key;
}
