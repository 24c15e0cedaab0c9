// This module has no imports, so that a process can apply the settings before it loads anything else.

/** The Node.js flags and environment variables with which a process is started. */
export interface ProcessSettings {
  readonly execArgv: readonly string[];
  readonly env: Readonly<Record<string, string | undefined>>;
}

/**
 * V8 sizes its heap according to the machine's memory, and lets it grow far beyond what a node needs. These flags limit
 * the young generation, and collect the old one when it has grown by half. They set no maximum heap size, so a burst of
 * load cannot crash the node.
 */
const V8_FLAGS = { "--max-semi-space-size": 4, "--heap-growing-percent": 50 };

/**
 * With these settings, glibc's allocator shares a few arenas among all threads, and returns allocations above 4 MiB to
 * the system as soon as they are freed. It reuses smaller ones, such as a batch of transactions, whose pages would otherwise
 * be mapped and cleared for every call. Other allocators ignore the settings.
 */
const ALLOCATOR_VARIABLES = {
  MALLOC_ARENA_MAX: "2",
  MALLOC_MMAP_THRESHOLD_: `${4 * 1024 * 1024}`,
  MALLOC_TRIM_THRESHOLD_: `${8 * 1024 * 1024}`,
};

/**
 * Adds the settings that limit a consensus node's memory use. They take effect only when a process starts. Values that
 * are already set as flags, in `NODE_OPTIONS` or in the environment are kept.
 *
 * @returns the same object if there is nothing to add, or if `MC_TUNE_MEMORY` is `0`.
 */
export function withNodeMemorySettings(settings: ProcessSettings): ProcessSettings {
  const { execArgv, env } = settings;
  if (env.MC_TUNE_MEMORY === "0") return settings;
  // V8 treats dashes and underscores in flag names alike.
  const explicit = [...execArgv, env.NODE_OPTIONS ?? ""].join(" ").replaceAll("_", "-");
  const flags = Object.entries(V8_FLAGS).filter(([name]) => !explicit.includes(name));
  const variables = Object.entries(ALLOCATOR_VARIABLES).filter(([name]) => env[name] === undefined);
  if (flags.length === 0 && variables.length === 0) return settings;
  return {
    execArgv: [...flags.map(([name, value]) => `${name}=${value}`), ...execArgv],
    env: { ...env, ...Object.fromEntries(variables) },
  };
}
