/**
 * `npm run operators-test`: runs every command in the operator manual verbatim, including those that are too slow for
 * the regular test suite. `MOBILECOIN_TEST_POSTGRES` specifies the database server.
 */
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";

if (process.env.MOBILECOIN_TEST_POSTGRES === undefined) {
  process.stderr.write(
    "This test needs a PostgreSQL server on which it can create databases. Set MOBILECOIN_TEST_POSTGRES=postgres://user@host/postgres\n",
  );
  process.exit(2);
}
const { status } = spawnSync(
  process.execPath,
  [fileURLToPath(new URL("../scripts/test.ts", import.meta.url)), "integration/operators"],
  { stdio: "inherit", env: { ...process.env, MOBILECOIN_TEST_DEPLOYMENT: "1" } },
);
process.exit(status ?? 1);
