import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { createDatabase } from "./create-database.ts";

test("names the directory if the disk is full", async () => {
  using parent = mkdtempDisposableSync(join(tmpdir(), "create-database-"));
  const directory = join(parent.path, "new");
  const full = Object.assign(new Error("no space left on device, write"), { code: "ENOSPC" });
  await expect(createDatabase(directory, () => Promise.reject(full))).rejects.toThrow(`${directory} is full`);
});
