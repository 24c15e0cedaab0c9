/**
 * The software version, which all packages share. Change it with `npm run set-version`.
 *
 * Enclave code must not import this entry point, because the number would become part of the enclave's measurement.
 * Stored data has its own format numbers and never depends on this one.
 */
export const VERSION = "0.14.0";
