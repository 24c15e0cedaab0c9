import { z } from "zod";

/** The URL of a PostgreSQL server on which runs can create databases. `.ci/run` starts one. */
export const POSTGRES_SERVER = process.env.MOBILECOIN_TEST_POSTGRES || undefined;

/** `archive` is the manual's start command: a local ledger that lags, and has no timestamps. */
const NETWORKS = ["ledger", "archive", "fog"] as const;

/** `verified` is `--verify-blocks` with a Fog that lies. No seed selects it. */
const setup = z.object({
  network: z.enum([...NETWORKS, "verified"]),
  database: z.enum(["sqlite", "postgres"]),
});

/** The network and the database on which the wallet service runs. */
export type Setup = z.output<typeof setup>;

/** The parts of a setup that the command line specifies. */
export const setupChoice = setup.partial();

/** Completes a choice. Six consecutive seeds cover all setups, or only those with SQLite if there is no server. */
export function selectSetup(seed: number, { network, database }: z.output<typeof setupChoice>): Setup {
  return {
    network: network ?? NETWORKS[seed % NETWORKS.length]!,
    database: database ?? (POSTGRES_SERVER === undefined || seed % 2 === 1 ? "sqlite" : "postgres"),
  };
}
