/** Loads the PostgreSQL driver on first use, so that a server with another database does not load it. */
import type pg from "pg";

let driver: typeof pg | undefined;

/** Loads the driver if necessary, and returns it. */
export async function loadDriver(): Promise<typeof pg> {
  driver ??= (await import("pg")).default;
  return driver;
}

/** Returns whether an error is a response from the server. */
export function isDatabaseError(error: unknown): error is pg.DatabaseError {
  return driver !== undefined && error instanceof driver.DatabaseError;
}
