/** The zod schemas of the API's responses. */
export * as responses from "./response-schemas.ts";
