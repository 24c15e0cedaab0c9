/**
 * `npm run operators-test`: all commands of the operators' manual, as they are written, also those that every run of the suite has no
 * time for. `MOBILECOIN_TEST_POSTGRES` names a database server.
 */
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";

if (process.env.MOBILECOIN_TEST_POSTGRES === undefined) {
  process.stderr.write(
    "Name a PostgreSQL server for databases of its own: MOBILECOIN_TEST_POSTGRES=postgres://user@host/postgres\n",
  );
  process.exit(2);
}
const { status } = spawnSync(
  process.execPath,
  [fileURLToPath(new URL("../scripts/test.ts", import.meta.url)), "integration/operators"],
  { stdio: "inherit", env: { ...process.env, MOBILECOIN_TEST_DEPLOYMENT: "1" } },
);
process.exit(status ?? 1);
