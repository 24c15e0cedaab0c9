/**
 * The codecs without protobuf's descriptors, for modules that browser code imports dynamically. esbuild initializes everything
 * that such a module reaches lazily, and omits that step for the generated files, which reach the descriptors through `export *`.
 */
export { type Codec, f, message } from "./codec/index.ts";
export { WireError } from "./error.ts";
