export type { EnclaveInit } from "../enclave-api/init.ts";
export { compileEarly } from "./compile-early.ts";
export type { ConsensusEnclave } from "./consensus-enclave.ts";
export { ConsensusNode, type ConsensusNodeStatus } from "./consensus-node.ts";
export { NodeError, type NodeErrorCode } from "./error.ts";
export type { ConsensusNodeOptions } from "./node-options.ts";
export { type HandshakeFailure, type ProbePeersOptions, probePeers } from "./probe-peers.ts";
export { SealedKeyFile } from "./sealed-key-file.ts";
export {
  startValidator,
  type Validator,
  type ValidatorEnclave,
  type ValidatorOptions,
} from "./start-validator.ts";
export { usefulValidationThreads } from "./validation-threads.ts";
export type { ConsensusStatus } from "./worker/byzantine-ledger.ts";
export { type LoggedScpEvent, readScpLog, type ScpEvent } from "./worker/scp-log.ts";
