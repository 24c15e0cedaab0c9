/**
 * The codecs without protobuf's descriptors, for modules that browser code imports dynamically. esbuild initializes everything
 * that such a module reaches lazily, and omits that step for the generated files, which reach the descriptors through `export *`.
 */
export { type Codec, f, message } from "./codec/index.ts";
export { WireError } from "./error.ts";
export {
  HTTP_LIMIT_HEADERS,
  KEY_IMAGE_LIMIT_HEADER,
  LIMIT_HEADERS,
  type LimitHeader,
  readRequestLimit,
  SEARCH_KEY_LIMIT_HEADER,
} from "./request-limit.ts";
