export type { CodedError, CodedErrorOptions, ErrorData, Sleep } from "@mobilecoin-ts/runtime";
