export {
  type AnyCalls,
  call,
  defineEnclave,
  type EnclaveCall,
  type EnclaveCalls,
  type EnclaveDeclaration,
  type EnclaveHandlers,
} from "./declaration.ts";
export { EnclaveError, type EnclaveErrorCode, type RemoteFailure } from "./error.ts";
export { type GramineManifestOptions, gramineManifest } from "./gramine/gramine-manifest.ts";
export {
  GramineQuotingProvider,
  type GramineQuotingProviderOptions,
} from "./gramine/gramine-quoting-provider.ts";
export { measureManifest } from "./gramine/measure-manifest.ts";
export {
  PcsCollateralProvider,
  type PcsCollateralProviderOptions,
} from "./gramine/pcs-collateral-provider.ts";
export { type BundleOptions, bundleEnclave, type EnclaveBundle } from "./host/bundle.ts";
export { listBundledPackages } from "./host/bundled-packages.ts";
export { type EnclaveProgram, enclaveProgram, type StartProgramOptions } from "./host/enclave-program.ts";
export { type EnclaveSite, quotingAt, startOptionsAt, statedEnclaveOf } from "./host/enclave-site.ts";
export { isAttestationFailure, remoteRefusalOf } from "./host/remote-failure.ts";
export {
  type QuotingProvider,
  ReportCache,
  type ReportCacheOptions,
  type ReportingEnclave,
} from "./host/report-cache.ts";
export { SealedKeyFile } from "./host/sealed-key-file.ts";
export {
  type EnclaveMode,
  type RunningEnclave,
  type StartEnclaveOptions,
  type StatedEnclave,
  startEnclave,
} from "./host/start-enclave.ts";
