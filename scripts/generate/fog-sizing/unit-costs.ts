/**
 * The measurements behind docs/operators/fog-sizing.md. After changing one, run `npm run generate -- fog-sizing`.
 *
 * They come from `npm run bench -- fog --only NAME` on Node.js 24 and two cores (AMD EPYC), with simulated enclaves. SGX
 * has not been measured, and paging on a CPU with too little enclave memory would be much slower.
 *
 * - `calls.` measures connections and calls, with 20 concurrent clients, without TLS and without keys.
 * - `throughput.partitions` measures a search key inside a running server. A key image counts as a search key, which is an
 *   upper bound.
 * - `startup.` measures servers with one partition and a full map, from the start of the process until the health check
 *   passes. One client then sends queries of 100 keys in sequence.
 *
 * The download sizes are those of the encoded messages, and the overheads are allowances based on the measured servers.
 */

/** A result for full maps of 1 million and of 10 million entries. */
export type BySize<Result> = readonly [oneMillion: Result, tenMillion: Result];

interface MapMeasurement {
  readonly memoryGb: number;
  readonly startupSeconds: number;
  readonly responseMicrosPerKey: number;
}

/** All times are CPU times, except for response times. */
export interface UnitCosts {
  readonly connectionMicros: Readonly<Record<"grpc" | "http", number>>;
  readonly callMicros: Readonly<Record<"grpc" | "http", number>>;
  /** The parts of a search key's cost in a small map without stripes. */
  readonly keyMicros: Readonly<Record<"host" | "mainThread" | "lookup", number>>;
  /** The time of a lookup with eight stripes, relative to one. */
  readonly eightStripeFactor: number;
  readonly downloadBytes: Readonly<Record<"connection" | "searchKey" | "keyImage", number>>;
  /** The memory that a server needs besides its map. */
  readonly overheadBytes: Readonly<Record<"server" | "partitionThread" | "viewRecord", number>>;
  readonly view: BySize<MapMeasurement>;
  readonly ledger: BySize<MapMeasurement>;
  readonly outputs: BySize<{ readonly loadSeconds: number; readonly paymentMillis: number }>;
}

export const UNIT_COSTS: UnitCosts = {
  connectionMicros: { grpc: 870, http: 600 },
  callMicros: { grpc: 280, http: 190 },
  keyMicros: { host: 7, mainThread: 7, lookup: 18 },
  eightStripeFactor: 2,
  downloadBytes: { connection: 19_000, searchKey: 575, keyImage: 66 },
  overheadBytes: { server: 500e6, partitionThread: 65e6, viewRecord: 16 },
  view: [
    { memoryGb: 0.86, startupSeconds: 7.5, responseMicrosPerKey: 30 },
    { memoryGb: 7, startupSeconds: 75, responseMicrosPerKey: 49 },
  ],
  ledger: [
    { memoryGb: 0.36, startupSeconds: 4.6, responseMicrosPerKey: 22 },
    { memoryGb: 1.8, startupSeconds: 38, responseMicrosPerKey: 28 },
  ],
  outputs: [
    { loadSeconds: 5.4, paymentMillis: 2.7 },
    { loadSeconds: 62, paymentMillis: 4.1 },
  ],
};
