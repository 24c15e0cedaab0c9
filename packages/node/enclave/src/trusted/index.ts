export { call, defineEnclave, type EnclaveHandlers } from "../declaration.ts";
export { enclaveMain } from "./enclave-main.ts";
export type { EnclaveEnvironment, EnclaveTask, TaskPool } from "./environment.ts";
export { seal, unseal } from "./seal.ts";
export { type SealedKey, type Sealing, sealedKey, sealingFor } from "./sealed-key.ts";
export {
  clientSessionHandlers,
  evidenceHandlers,
  peerSessionHandlers,
  routerSessionHandlers,
} from "./session-handlers.ts";
