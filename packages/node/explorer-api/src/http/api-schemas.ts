/** The schemas of the API's responses: the zod schemas in `responses`, and the JSON Schemas derived from them. */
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
