import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { LedgerStore } from "./ledger-store.ts";
import { findSpaceWarning } from "./space-warning.ts";
import { LedgerTables } from "./tables.ts";

test.each([
  [1, "23000000.0 GB"],
  [2, "4000000.0 GB"],
] as const)("warns only if the remaining blocks will not fit in format %i", async (newFormat, size) => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "space-warning-"));
  await new LedgerTables(directory.path, false, { newFormat }).close();
  await using store = LedgerStore.open(directory.path, { create: true });
  expect(findSpaceWarning(store, 1_000n)).toBeUndefined();
  expect(findSpaceWarning(store, 10n ** 12n)).toMatch(` blocks need about ${size}, but the disk that holds `);
});
