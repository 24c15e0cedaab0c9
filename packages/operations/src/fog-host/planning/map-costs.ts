/**
 * The memory that each enclave needs at a capacity. Under SGX without EDMM, an enclave counts with its manifest's full size.
 * With EDMM, it counts only what its maps use, so one manifest can be signed for the largest capacity. With the smallest
 * manifests, a new Fog with 10 million outputs needs a calculated 13.2 GB with EDMM, and 42.9 GB without it.
 */
import { deriveLimits, readManifest } from "@mobilecoin-ts/enclave/internal";
import {
  MAX_OUTPUT_CAPACITY,
  planOutputManifest,
  SIGNED_CAPACITY_VARIABLE,
} from "@mobilecoin-ts/fog-ledger/internal";

export const CAPACITY_STEP = 65_536;
/**
 * A larger view partition needs stripes. Another partition takes more CPU time to load, but serves lookups on another core.
 * In one run of `npm run bench -- fog --only stripes.` with 10 million records on two cores (AMD EPYC), a second partition
 * raised the CPU time to load from 76 to 107 s, and cut the main thread's time per search key from 35 to 6.6 µs. Memory
 * stayed the same. The slower restart is acceptable, because a second host covers it.
 */
const PARTITION_CAPACITY = 7_500_000;
const WORKER_BYTES = 65e6;
/** Under Gramine, the 512 MiB that V8 reserves for each thread's code are resident, and so is a copy of Node.js. */
const GRAMINE_THREAD_BYTES = 0.6e9;

const PROGRAMS = {
  ingest: async () => (await import("@mobilecoin-ts/fog-ingest")).ingestEnclaveProgram,
  view: async () => (await import("@mobilecoin-ts/fog-view")).viewProgram,
  ledger: async () => (await import("@mobilecoin-ts/fog-ledger")).ledgerProgram,
};

export type FogProgram = "ingest" | "view" | "ledger";

/** The manifest of an enclave that runs under Gramine. */
export interface ManifestFile {
  readonly file: string;
  readonly usesSgx: boolean;
}

interface MapCost {
  /** The largest capacity that the program and its manifest allow. */
  readonly ceiling: number;
  readonly manifestFile: string | undefined;
  readonly hasOutputMap: boolean;
  countPartitions(capacity: number): number;
  countBytes(capacity: number): number;
}

export type MapCosts = Readonly<Record<FogProgram, MapCost>>;

/** Returns the costs of a host's enclaves. @throws EnclaveError if a manifest is unreadable */
export async function calculateMapCosts(
  manifests: Readonly<Partial<Record<FogProgram, ManifestFile | undefined>>> = {},
): Promise<MapCosts> {
  return {
    ingest: await calculateCost("ingest", manifests.ingest),
    view: await calculateCost("view", manifests.view),
    ledger: await calculateCost("ledger", manifests.ledger),
  };
}

async function calculateCost(program: FogProgram, manifestFile: ManifestFile | undefined): Promise<MapCost> {
  const { listMemories } = await PROGRAMS[program]();
  const manifest = manifestFile && loadManifest(manifestFile);
  const signed = manifest
    ? Number(manifest.environment.get(SIGNED_CAPACITY_VARIABLE) ?? 0)
    : MAX_OUTPUT_CAPACITY;
  const hasOutputMap = program === "ledger" && signed > 0;

  const describeLoad = (capacity: number) => {
    const partitions = program === "view" ? Math.ceil(capacity / PARTITION_CAPACITY) : 0;
    const requested = manifest?.workers ?? partitions;
    // A store with one partition keeps its map in the main thread.
    const workers = program !== "ingest" && requested === 1 ? 0 : requested;
    const outputs = hasOutputMap ? planOutputManifest(capacity).memories : [];
    return { workers, memories: [...(listMemories?.({ capacity, workers }) ?? []), ...outputs] };
  };
  const fitsManifest = (capacity: number) =>
    manifest === undefined || deriveLimits(describeLoad(capacity)).size <= manifest.size;
  return {
    ceiling: findLargest(1, hasOutputMap ? signed : MAX_OUTPUT_CAPACITY, fitsManifest) ?? 0,
    manifestFile: manifest?.file,
    hasOutputMap,
    countPartitions: (capacity) => Math.max(1, describeLoad(capacity).workers),
    countBytes(capacity) {
      if (manifest?.isPreallocated) return Number(manifest.size);
      const { workers, memories } = describeLoad(capacity);
      const gramineBytes = manifest === undefined ? 0 : (1 + workers) * GRAMINE_THREAD_BYTES;
      return memories.reduce((sum, size) => sum + size, workers * WORKER_BYTES + gramineBytes);
    },
  };
}

/** Returns `max` if it fits, or else the largest multiple of the capacity step from `min` that does, if any. */
export function findLargest(min: number, max: number, fits: (value: number) => boolean): number | undefined {
  if (min <= max && fits(max)) return max;
  let found: number | undefined;
  let low = Math.ceil(min / CAPACITY_STEP);
  let high = Math.floor(max / CAPACITY_STEP);
  while (low <= high) {
    const middle = Math.floor((low + high) / 2);
    if (fits(middle * CAPACITY_STEP)) {
      found = middle * CAPACITY_STEP;
      low = middle + 1;
    } else high = middle - 1;
  }
  return found;
}

function loadManifest({ file, usesSgx }: ManifestFile) {
  const manifest = readManifest(file);
  // Only an enclave with EDMM, which allocates memory on demand, has unlimited threads.
  return { ...manifest, file, isPreallocated: usesSgx && Number.isFinite(manifest.threads) };
}
