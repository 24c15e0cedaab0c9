export { checkManifest, readManifest } from "./gramine/check-manifest.ts";
export { deriveLimits } from "./gramine/enclave-size.ts";
export { readSealRoot } from "./host/seal-root.ts";
export { unseal } from "./trusted/seal.ts";
export { deriveSealKey } from "./trusted/simulated-enclave-platform.ts";
