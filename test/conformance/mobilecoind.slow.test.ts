import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { readMobilecoind } from "@mobilecoin-ts/wallet-service";
import { expect, test } from "vitest";

const PASSWORD = new Uint8Array(32).fill(2);
/** The sum of each monitor's unspent outputs, as mobilecoind listed them. */
const UNSPENT = new Map([[0n, 125_000_000_000_000_000_000n]]);

test("reads a database that mobilecoind 8.0 has encrypted", () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "mobilecoind-"));
  const compressed = readFileSync(join(import.meta.dirname, "mobilecoind/data.mdb.br"));
  writeFileSync(join(directory.path, "data.mdb"), brotliDecompressSync(compressed));

  using wallet = readMobilecoind(directory.path, PASSWORD);

  // A label has the monitor's id, which is derived from the decrypted keys. These are the ids that mobilecoind returned.
  expect(wallet.monitors.map(({ name, snapshot }) => [name, snapshot?.label, snapshot?.unspent])).toEqual([
    ["monitor 0", "monitor e2d8ff212165a2782dc6d03bce8fa51af7851857ffa8feb53bf538649251f12c", UNSPENT],
    ["monitor 1", "monitor e4987465625e45c68470a70ea857624871263165f16a0cdef8b0b2b265d561da", UNSPENT],
  ]);
});
