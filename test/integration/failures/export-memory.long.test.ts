import { statSync } from "node:fs";
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { mergedArchivePath } from "@mobilecoin-ts/ledger";
import { expect, test } from "vitest";
import { startMobilecoin } from "../../testkit/cli/mobilecoin.ts";
import { growLedger } from "../../testkit/ledger/synthetic-ledger.ts";

/** Buffers do not count toward the heap limit, so the probe measures them as well. */
const NODE_OPTIONS = `--max-old-space-size=96 --expose-gc --import ${new URL("./memory-probe.ts", import.meta.url)}`;

test("ledger export does not hold a merged file in memory", async () => {
  await using directory = await mkdtempDisposable(join(tmpdir(), "export-memory-"));
  const [ledger, archive] = [join(directory.path, "ledger"), join(directory.path, "archive")];
  await growLedger(ledger, 20_000);
  await using command = startMobilecoin(["ledger", "export", archive, ledger, "--merge-buckets", "400"], {
    ...process.env,
    NODE_OPTIONS,
  });
  const { status, err } = await command.ended;
  expect(status, err).toBe(0);
  const { size } = statSync(join(archive, mergedArchivePath(400n, 0n)));
  expect(Number(/grew by (\d+) bytes/.exec(err)?.[1])).toBeLessThan(size / 3);
});
