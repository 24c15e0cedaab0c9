/** Hashes for servers that process millions of similar values. They need WebAssembly. */
export { type InPlaceHash, prepareBlake2b256 } from "./blake2b-kernel.ts";
export { createDigestTemplate, digestTemplate } from "./digestible.ts";
