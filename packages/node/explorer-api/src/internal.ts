/** The names that the explorer app shares with the server. They run in browsers. */
export { parseQuery } from "./responses/search-query.ts";
