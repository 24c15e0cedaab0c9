/**
 * `npm run bench -- ledger`: checks whether per-output costs stay constant from ten thousand to ten million outputs.
 *
 * It writes valid blocks of 50 outputs and 50 key images directly into the ledger's tables, and measures the operations
 * of nodes and wallets at each size. The time of `ledger verify` includes its startup.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { growLedger } from "../../test/testkit/ledger/synthetic-ledger.ts";
import { countExportFlushes } from "./measure-export.ts";
import { measureUse, measureVerifying, type UseFigures } from "./measure-ledger.ts";
import type { VerifyCost } from "./verify-process.ts";

const USAGE = `usage: npm run -s bench -- ledger [--outputs LIST] [--steps LIST] [--folder FOLDER | --ledger FOLDER] [--json]
       npm run -s bench -- ledger --first-sync BLOCKS [OPTION...]     (see --first-sync 0 --help)

Generates a ledger and runs the steps in --steps (default: use,verify) at each size in --outputs
(default: 10000,100000,1000000,10000000):
  use     append a block of ten outputs, build a membership proof, scan the latest outputs for an account, and open the
          ledger as a node does at startup
  verify  verify the entire ledger
  export  count the flushes per block of ledger export; it needs strace
  none    only generate the ledger
Ten million outputs take several minutes and 10 GB in --folder (default: the temporary directory), which is freed on exit. With
--ledger, the ledger is kept in that directory and the next run extends it.
`;

if (process.argv.includes("--first-sync")) await import("./first-sync/command.ts");

const { values: options } = parseArgs({
  options: {
    outputs: { type: "string", default: "10000,100000,1000000,10000000" },
    steps: { type: "string", default: "use,verify" },
    folder: { type: "string", default: tmpdir() },
    ledger: { type: "string" },
    json: { type: "boolean", default: false },
    help: { type: "boolean", short: "h", default: false },
  },
});
const sizes = options.outputs.split(",").map(Number);
const steps = options.steps.split(",");
const isRight =
  sizes.every((size, i) => size % 1_000 === 0 && size >= 10_000 && size > (sizes[i - 1] ?? 0)) &&
  steps.every((step) => ["use", "verify", "export", "none"].includes(step));
if (options.help || !isRight) {
  if (!options.help)
    process.stderr.write(
      "--outputs must list increasing multiples of 1000, each at least 10000; --steps accepts use, verify, export and none\n",
    );
  process.stdout.write(USAGE);
  process.exit(options.help ? 0 : 2);
}

let shownAt = 0;
function showProgress(line: string): void {
  if (performance.now() < shownAt + 5_000) return;
  shownAt = performance.now();
  process.stderr.write(`${line}\n`);
}

interface LedgerMeasurements {
  readonly outputs: number;
  readonly use: UseFigures | undefined;
  readonly verify: VerifyCost | undefined;
  readonly exportFlushes: number | undefined;
}

type Column = readonly [name: string, text: (measurements: LedgerMeasurements) => string | undefined];

const useColumn = (name: string, text: (use: UseFigures) => string | undefined): Column => [
  name,
  ({ use }) => use && text(use),
];
const verifyColumn = (name: string, text: (verify: VerifyCost, outputs: number) => string): Column => [
  name,
  ({ verify, outputs }) => verify && text(verify, outputs),
];
const megabytes = (bytes: number): string => `${(bytes / 1e6).toFixed(0)} MB`;
const perOutput = (seconds: number, outputs: number): string =>
  `${((seconds * 1e6) / outputs).toFixed(0)} µs/output`;

const columns: readonly Column[] = [
  ["outputs", ({ outputs }) => String(outputs)],
  useColumn("file", ({ fileBytes }) => megabytes(fileBytes)),
  useColumn("append 10", ({ appendMs }) => `${appendMs.toFixed(2)} ms`),
  useColumn("prove", ({ proofUs }) => `${proofUs.toFixed(0)} µs`),
  useColumn("from disk", ({ coldProofUs }) => coldProofUs?.toFixed(0).concat(" µs")),
  useColumn("scan", ({ scanUs }) => `${scanUs.toFixed(0)} µs/output`),
  useColumn("open", ({ openMs }) => `${openMs.toFixed(1)} ms`),
  verifyColumn("verify", ({ seconds }, outputs) => perOutput(seconds, outputs)),
  verifyColumn("CPU time", ({ cpuSeconds }, outputs) => perOutput(cpuSeconds, outputs)),
  verifyColumn("private memory", ({ privateBytes }) => megabytes(privateBytes)),
  verifyColumn("with mapped pages", ({ peakBytes }) => megabytes(peakBytes)),
  ["export", ({ exportFlushes }) => exportFlushes?.toFixed(2).concat(" flushes/block")],
];

const directory = options.ledger ?? mkdtempSync(join(options.folder, "bench-ledger-"));
// Clean up even after Ctrl-C, because a large ledger can fill the disk.
if (options.ledger === undefined)
  process.once("exit", () => rmSync(directory, { recursive: true, force: true }));
for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => process.exit(130));
const results: LedgerMeasurements[] = [];
for (const size of sizes) {
  const outputs = await growLedger(directory, size, showProgress);
  process.stderr.write(`the ledger has ${outputs} outputs\n`);
  // Verify first, because the "use" step appends blocks.
  const verify = steps.includes("verify") ? await measureVerifying(directory) : undefined;
  const exportFlushes = steps.includes("export") ? await countExportFlushes(directory) : undefined;
  const use = steps.includes("use") ? await measureUse(directory) : undefined;
  results.push({ outputs, use, verify, exportFlushes });
}
if (options.json) process.stdout.write(`${JSON.stringify({ results })}\n`);
else {
  const rows = [
    columns.map(([name]) => name),
    ...results.map((one) => columns.map(([, text]) => text(one) ?? "-")),
  ];
  const widths = columns.map((_, i) => Math.max(...rows.map((row) => row[i]!.length)));
  for (const row of rows)
    process.stdout.write(`${row.map((text, i) => text.padStart(widths[i]!)).join("  ")}\n`);
}
process.exit();
