export { describeEffects } from "./procedures/describe-loss.ts";
export { isInUse, readKeys } from "./procedures/keys.ts";
export { type Procedure, pollUntil } from "./procedures/procedure.ts";
export { ProcedureError } from "./procedures/procedure-error.ts";
export { restoreFog, WRITE_BACK_MS } from "./procedures/restore.ts";
export { replaceKey, rotateKey } from "./procedures/rotate-key.ts";
export { decodeStateFile, StateFile } from "./server/state-file.ts";
