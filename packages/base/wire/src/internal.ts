/**
 * The codecs without protobuf's descriptors, for modules that browser code imports dynamically. esbuild initializes everything
 * that such a module reaches lazily, and omits that step for the generated files, which reach the descriptors through `export *`.
 */
export { type Codec, f, message } from "./codec/index.ts";
export { WireError } from "./error.ts";
export { HTTP_KEY_IMAGE_LIMIT_HEADER, KEY_IMAGE_LIMIT_HEADER, readKeyImageLimit } from "./key-image-limit.ts";
