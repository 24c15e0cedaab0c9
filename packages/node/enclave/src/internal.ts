export { checkManifest, readManifest } from "./gramine/check-manifest.ts";
export { deriveLimits } from "./gramine/enclave-size.ts";
