/**
 * Builds src/generated/database.tar.gz, the migrated template for new embedded databases. Copying the template is ten
 * times faster than creating a database from scratch. Does nothing if the schema and the library are unchanged.
 */
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { renameWithRetrySync } from "@mobilecoin-ts/runtime/internal/rename";

const folder = fileURLToPath(new URL("../src/generated", import.meta.url));
const target = join(folder, "database.tar.gz");
const stamp = join(folder, "database.inputs");

const hash = createHash("sha256");
for (const input of [
  fileURLToPath(new URL("../src/migrations.ts", import.meta.url)),
  fileURLToPath(new URL("../src/ingest-tables.ts", import.meta.url)),
  fileURLToPath(new URL("../package.json", import.meta.resolve("@electric-sql/pglite"))),
  import.meta.filename,
]) {
  hash.update(readFileSync(input));
}
const wanted = hash.digest("hex");

if (!existsSync(target) || !existsSync(stamp) || readFileSync(stamp, "utf8") !== wanted) {
  const [{ PGlite }, { sqlOf }, { migrate }] = await Promise.all([
    import("@electric-sql/pglite"),
    import("../src/embedded-sql.ts"),
    import("../src/migrations.ts"),
  ]);
  const database = await PGlite.create();
  await migrate(sqlOf(database));
  const copy = await database.dumpDataDir("gzip");
  await database.close();
  mkdirSync(folder, { recursive: true });
  // Write and then rename, so that readers never see a partial file.
  const temporary = `${target}.${process.pid}`;
  writeFileSync(temporary, new Uint8Array(await copy.arrayBuffer()));
  renameWithRetrySync(temporary, target);
  writeFileSync(stamp, wanted);
  process.stderr.write(`recovery database: built, ${copy.size} bytes\n`);
}
