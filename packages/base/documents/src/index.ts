export { decodeText } from "./decode-text.ts";
export { at, type Document, refuseValue, UNREADABLE } from "./document.ts";
export { DocumentError, type DocumentErrorCode } from "./error.ts";
export { formatToml } from "./format-toml.ts";
export { formatJson } from "./json/format-json.ts";
export { type ParseOptions, parseJson } from "./json/parse-json.ts";
export { nearestNames } from "./nearest.ts";
export { readJson, readToml } from "./read-document.ts";
export {
  bool,
  byteArray,
  byteArrayOrString,
  byteString,
  externallyTagged,
  hexBytes,
  list,
  mapOf,
  mapped,
  optional,
  record,
  type Shape,
  type ShapeFields,
  struct,
  text,
  u32,
  u64,
  type Variant,
  withDefault,
  wrapped,
} from "./shape.ts";
export { parseToml } from "./toml.ts";
export { withoutBlanks, withoutColours } from "./whitespace.ts";
