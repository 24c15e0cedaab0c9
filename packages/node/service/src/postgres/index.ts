export { PostgresError, type PostgresErrorCode } from "./error.ts";
export { PostgresServer, type PostgresServerOptions } from "./server.ts";
export type { PostgresQueries, PostgresRow, PostgresSession, PostgresValue } from "./session-types.ts";
