import { setFlagsFromString } from "node:v8";
import type { PGlite } from "@electric-sql/pglite";
import type { Queries, Row, Sql } from "./sql.ts";

// V8 shares WebAssembly-to-JavaScript wrappers across all threads in a process. Freeing one that another thread uses
// can crash the process ("jit_page_->allocations_.erase"). The wrappers are few and small, so disable their collection.
setFlagsFromString("--no-wasm-code-gc");

/**
 * Adapts PGlite to `Sql`. This is a separate file because PGlite's type declarations fail strict compilation, so no
 * entry point may expose them.
 */
export function sqlOf(database: PGlite): Sql {
  return {
    isReachable: true,
    query: async (statement, ...parameters) => (await database.query<Row>(statement, [...parameters])).rows,
    transaction: (work) =>
      database.transaction((transaction) => {
        const queries: Queries = {
          query: async (statement, ...parameters) =>
            (await transaction.query<Row>(statement, [...parameters])).rows,
        };
        return work(queries, 1);
      }),
    [Symbol.asyncDispose]: () => database.close(),
  };
}
