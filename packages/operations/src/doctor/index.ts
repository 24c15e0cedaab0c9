export { checkAddresses, type WatchCheck } from "./check-addresses.ts";
export { checkConfiguration } from "./check-configuration.ts";
export type { ServerOption } from "./check-options.ts";
export { type Finding, Findings } from "./findings.ts";
export type { Observations, ObservedEnclave, ObservedServer } from "./observations.ts";
