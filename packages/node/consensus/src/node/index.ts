export { compileEarly } from "./compile-early.ts";
export { ConsensusNode } from "./consensus-node.ts";
export { probePeers } from "./probe-peers.ts";
export { SealedKeyFile } from "./sealed-key-file.ts";
export { startValidator, type ValidatorOptions } from "./start-validator.ts";
export { usefulValidationThreads } from "./validation-threads.ts";
export { readScpLog, type ScpEvent } from "./worker/scp-log.ts";
