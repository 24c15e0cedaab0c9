import type { AnyCalls, EnclaveProgram } from "@mobilecoin-ts/enclave";

/** The parts of an enclave program that are needed to measure it. */
type MeasuredProgram = Omit<EnclaveProgram<AnyCalls>, "start">;

/**
 * The loaders of the enclave programs, keyed by server name. Programs load on demand because each imports its entire
 * server.
 */
const PROGRAMS: Readonly<Record<string, () => Promise<MeasuredProgram>>> = {
  consensus: async () => (await import("@mobilecoin-ts/consensus/enclave")).consensusProgram,
  "fog-ingest": async () => (await import("@mobilecoin-ts/fog-ingest")).ingestEnclaveProgram,
  "fog-ledger": async () => (await import("@mobilecoin-ts/fog-ledger")).ledgerProgram,
  "fog-view": async () => (await import("@mobilecoin-ts/fog-view")).viewProgram,
};

export const PROGRAM_NAMES = Object.keys(PROGRAMS);

export function programNamed(name: string): Promise<MeasuredProgram> {
  const load = PROGRAMS[name];
  if (load === undefined) throw new Error(`unknown enclave ${name}`);
  return load();
}

/** Returns the number of worker threads for `--workers`. A store with one partition keeps its map in the main thread. */
export function countWorkers(name: string, requested: number): number {
  const isStore = name === "fog-view" || name === "fog-ledger";
  return isStore && requested === 1 ? 0 : requested;
}
