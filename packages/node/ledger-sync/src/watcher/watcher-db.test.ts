import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { concat, u64be } from "@mobilecoin-ts/crypto";
import { blockSignatureCodec } from "@mobilecoin-ts/ledger";
import { expect, test } from "vitest";
import { WatcherDb } from "./watcher-db.ts";
import { openTable, openWatcherEnvironment, TABLES } from "./watcher-tables.ts";

test("a range read returns the time of `blockTimestamp` or 0, whichever bit of a row is changed", async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "watcher-times-"));
  const signature = blockSignatureCodec.encode({
    signature: new Uint8Array(64).fill(1),
    signer: new Uint8Array(32).fill(2),
    signedAt: 1_600_000_000n,
  });
  const usual = concat(Uint8Array.of(0x1a, signature.length), signature);
  const changed = Array.from({ length: 8 * usual.length }, (_, bit) =>
    usual.with(bit >> 3, usual[bit >> 3]! ^ (1 << (bit & 7))),
  );
  const rows = [usual, ...changed];
  await new WatcherDb(directory.path, []).close();
  const root = openWatcherEnvironment(directory.path);
  const table = openTable(root, TABLES.signatures);
  root.transactionSync(() => {
    for (const [i, row] of rows.entries()) table.putSync(u64be(BigInt(i + 1)), row);
  });
  await root.close();

  await using watcher = new WatcherDb(directory.path);
  const times = [...watcher.readUsualTimes(1, rows.length + 1)];
  expect([times[0], times.length]).toEqual([1_600_000_000, rows.length]);
  expect(times).toEqual(
    times.map((time, i) => time && Number(watcher.blockTimestamp(BigInt(i + 1)).timestamp)),
  );
});
