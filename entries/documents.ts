export type { ParseOptions } from "@mobilecoin-ts/documents";
