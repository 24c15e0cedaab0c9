/** Schemas of the API's responses: zod schemas in `responses`, and the JSON Schemas that derive from them. */
export {
  blockPageSchema,
  blockSchema,
  blockSummarySchema,
  blockVersionsSchema,
  chainSeriesSchema,
  errorSchema,
  type JsonSchema,
  networkSchema,
  type Schema,
  searchSchema,
  signedBlockPageSchema,
  statusSchema,
  tokenHistorySchema,
  tokenListSchema,
  tokenSchema,
  tokenSeriesSchema,
} from "./json-schemas.ts";
export * as responses from "./response-schemas.ts";
