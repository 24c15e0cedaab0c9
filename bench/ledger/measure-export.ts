/** Counts the flushes of an export in a child process, with `strace`, because Node.js flushes a written file in native code. */
import { spawnSync } from "node:child_process";
import { mkdtempDisposableSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";

const COMMAND = fileURLToPath(new URL("../../bin/mobilecoin.mjs", import.meta.url));

/** Returns the flushes per block of `ledger export`. Throws if `strace` is missing or the export fails. */
export async function countExportFlushes(ledger: string): Promise<number> {
  using directory = mkdtempDisposableSync(join(dirname(ledger), "bench-export-"));
  const trace = join(directory.path, "trace");
  const tracing = ["--follow-forks", "--seccomp-bpf", "--trace=fsync,fdatasync", `--output=${trace}`];
  const words = ["ledger", "export", join(directory.path, "archive"), ledger];
  const { error, status, stderr } = spawnSync("strace", [...tracing, process.execPath, COMMAND, ...words], {
    encoding: "utf8",
  });
  if (error !== undefined)
    throw new Error("cannot run strace, which counts the flushes; install it", { cause: error });
  if (status !== 0) throw new Error(`ledger export failed: ${stderr}`);

  await using store = LedgerStore.open(ledger, { readOnly: true });
  const flushes = readFileSync(trace, "utf8").match(/sync\(/g) ?? [];
  return flushes.length / Number(store.blockCount());
}
