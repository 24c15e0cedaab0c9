import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { LedgerStore } from "./ledger-store.ts";
import { findSpaceWarning } from "./space-warning.ts";

test("warns only if the remaining blocks will not fit", async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "space-warning-"));
  await using store = LedgerStore.open(directory.path, { create: true });
  expect(findSpaceWarning(store, 1_000n)).toBeUndefined();
  expect(findSpaceWarning(store, 10n ** 12n)).toMatch(
    / blocks need about 23000000\.0 GB, but the disk that holds /,
  );
});
