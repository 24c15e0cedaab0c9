/** Runs doctor's database checks against a real server. */
import { execFileSync } from "node:child_process";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { expect, test } from "vitest";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { mobilecoinHere } from "../../testkit/cli/mobilecoin.ts";
import {
  hasPostgres,
  postgresProgram,
  temporaryPostgres,
} from "../../testkit/postgres/temporary-postgres.ts";

const doctor = async (...words: string[]) => (await mobilecoinHere(["doctor", ...words])).out;

test.skipIf(!hasPostgres())("doctor reports a database that ingest cannot use", async () => {
  const [port = 0] = await freePorts(1);
  using postgres = temporaryPostgres(undefined, { port, settings: ["fsync = off"] });
  const keywords = `host=127.0.0.1 port=${port} user=postgres`;
  const configured = (command: string, url: string) => doctor(command, "--database-url", url);

  const noTables = /^problem: database .* no Fog tables/m;
  expect(await doctor(postgres.url)).toMatch(noTables);
  expect(await configured("fog-report-server", keywords)).toMatch(noTables);
  expect(await configured("fog-sql-recovery-db-migrations", keywords)).toMatch(/^No problem found\./);
  await using database = RecoveryDatabase.onServer({ url: postgres.url });
  await database.migrate();
  expect(await doctor(keywords)).toMatch(/^No problem found\./);

  const readOnly = `${keywords} options=-cdefault_transaction_read_only=on`;
  expect(await doctor(readOnly)).toMatch(/^problem: database .* does not accept writes/m);
  expect(await configured("fog-overseer", readOnly)).toMatch(/^problem: database .* does not accept writes/m);
  expect(await configured("fog-report-server", readOnly)).toMatch(/^warning: database .* accept writes/m);

  const dump = execFileSync(postgresProgram("pg_dump"), [postgres.url], { encoding: "utf8" });
  const clear = "SET client_min_messages = error; DROP SCHEMA public CASCADE; CREATE SCHEMA public;";
  const load = (sql: string) =>
    execFileSync(postgresProgram("psql"), ["--quiet", postgres.url], { input: `${clear}\n${sql}` });
  for (const last of ["COPY ", " PRIMARY KEY ", " FOREIGN KEY "]) {
    load(dump.slice(0, dump.lastIndexOf("\n--", dump.lastIndexOf(last))));
    expect(await doctor(keywords), last).toMatch(/^problem: database .* loaded only in part/m);
  }
  load(dump);
  expect(await doctor(keywords)).toMatch(/^No problem found\./);
});
