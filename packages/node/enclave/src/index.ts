export {
  type AnyCalls,
  call,
  defineEnclave,
  type EnclaveCalls,
  type EnclaveDeclaration,
} from "./declaration.ts";
export { EnclaveError } from "./error.ts";
export { gramineManifest } from "./gramine/gramine-manifest.ts";
export { GramineQuotingProvider } from "./gramine/gramine-quoting-provider.ts";
export { measureManifest } from "./gramine/measure-manifest.ts";
export { PcsCollateralProvider } from "./gramine/pcs-collateral-provider.ts";
export { bundleEnclave, type EnclaveBundle } from "./host/bundle.ts";
export { listBundledPackages } from "./host/bundled-packages.ts";
export { type EnclaveProgram, enclaveProgram, type StartProgramOptions } from "./host/enclave-program.ts";
export { type EnclaveSite, quotingAt, startOptionsAt, statedEnclaveOf } from "./host/enclave-site.ts";
export { isAttestationFailure, remoteRefusalOf } from "./host/remote-failure.ts";
export { type QuotingProvider, ReportCache } from "./host/report-cache.ts";
export { SealedKeyFile } from "./host/sealed-key-file.ts";
export {
  type EnclaveMode,
  type RunningEnclave,
  type StatedEnclave,
  startEnclave,
} from "./host/start-enclave.ts";
