import { mkdtempDisposableSync, readdirSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { embedded } from "./embedded.ts";

test("a new database reopens, so the expected version is PGlite's", async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "embedded-"));
  const options = { folder: directory.path, lightweight: true };
  await (await embedded(options))[Symbol.asyncDispose]();
  await using reopened = await embedded(options);
  expect(reopened).toBeDefined();
});

test.for(["18", "99"])("a directory of PostgreSQL %s is rejected unchanged", async (version) => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "embedded-"));
  writeFileSync(join(directory.path, "PG_VERSION"), `${version}\n`);
  await expect(embedded({ folder: directory.path })).rejects.toThrow(
    new RegExp(`from PostgreSQL ${version}, but this release embeds PostgreSQL \\d+: run the release`),
  );
  expect(readdirSync(directory.path)).toEqual(["PG_VERSION"]);
});

test.skipIf(process.platform === "win32")(
  "a directory that cannot be examined is not initialized",
  async () => {
    using directory = mkdtempDisposableSync(join(tmpdir(), "embedded-"));
    symlinkSync("PG_VERSION", join(directory.path, "PG_VERSION"));
    await expect(embedded({ folder: directory.path })).rejects.toThrow("ELOOP");
    expect(readdirSync(directory.path)).toEqual(["PG_VERSION"]);
  },
);
