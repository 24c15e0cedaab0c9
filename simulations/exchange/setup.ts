import { z } from "zod";

/** The URL of a PostgreSQL server on which runs can create databases. `.ci/run` starts one. */
export const POSTGRES_SERVER = process.env.MOBILECOIN_TEST_POSTGRES || undefined;

const setup = z.object({ network: z.enum(["ledger", "fog"]), database: z.enum(["sqlite", "postgres"]) });

/** The network and the database on which the wallet service runs. */
export type Setup = z.output<typeof setup>;

/** The parts of a setup that the command line specifies. */
export const setupChoice = setup.partial();

/** Completes a choice. Four consecutive seeds cover all setups, or only those with SQLite if there is no server. */
export function selectSetup(seed: number, { network, database }: z.output<typeof setupChoice>): Setup {
  return {
    network: network ?? (seed % 2 === 1 ? "ledger" : "fog"),
    database: database ?? (POSTGRES_SERVER === undefined || (seed + 3) % 4 < 2 ? "sqlite" : "postgres"),
  };
}
