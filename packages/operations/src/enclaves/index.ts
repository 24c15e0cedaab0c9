export { type EnclaveOptions, enclaveSite } from "./enclave-site.ts";
export { type SimulationOptions, simulationOf } from "./simulation.ts";
