/**
 * The size of V8's young generation in each enclave thread, in MB. By default, V8 grows it to 200 MB under load, which
 * does not improve performance. The objects that a call allocates are short-lived, so with this size they are still
 * collected before they are promoted.
 */
const YOUNG_GENERATION_MB = 24;

/** The resource limits for a worker thread. */
export const THREAD_LIMITS = { maxYoungGenerationSizeMb: YOUNG_GENERATION_MB } as const;

/**
 * The equivalent flags for a process. The flag sets the size of one semi-space, which is a third of the young
 * generation.
 */
export const PROCESS_LIMITS = [`--max-semi-space-size=${YOUNG_GENERATION_MB / 3}`] as const;
