/**
 * `npm run bench -- ledger --first-sync BLOCKS`: measures the programs that start by reading the whole chain.
 *
 * Ten archives and ten nodes serve a generated chain on loopback, and share the cores with the measured program. A run
 * fails unless this project's programs reach the right block count and balances. It requires Linux, and each 100,000
 * blocks take 1 GB in `.state`. The `fog` step also requires PostgreSQL, whose CPU time and memory are excluded.
 *
 * CPU time, peak private memory and writes cover the program's process tree. Written bytes and write calls are `wchar`
 * and `syscw` from `/proc/PID/io`, and include sockets and pipes. The block device's write count includes other
 * processes.
 *
 * The baseline is version 7.0 of the reference. Its `ledger-from-archive` does less work, because it compares no
 * headers with a node and does not flush the ledger. A wallet service's baseline is that program followed by
 * `mobilecoind --offline`. Each baseline must be an optimized build that runs in the foreground:
 *
 * - `--ledger-program` accepts `--ledger-db`, `--tx-source-url` and `--num-blocks`, and exits when it is done.
 * - `--wallet-program` accepts mobilecoind's flags, starts without a ledger, and serves its gRPC API. The benchmark
 *   adds a monitor with two subaddresses for each account.
 */
import { existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { Command, Option } from "commander";
import { z } from "zod";
import { otherCommit } from "../../../test/testkit/commits/other-commit.ts";
import { sum } from "../../../test/testkit/runs/process-tree.ts";
import { ACCOUNTS, type Chain, loadChain } from "./chain.ts";
import { countDeviceWrites, measureDisk } from "./disk.ts";
import type { Usage } from "./measure.ts";
import { serveChain } from "./servers.ts";
import {
  convertToReference,
  importLedger,
  indexLedger,
  joinNetwork,
  requireCompleteLedger,
  type Setting,
  scanViewOnly,
  startFogHost,
  syncAccounts,
  syncLedger,
  verifyLedger,
  watchArchive,
} from "./tasks.ts";

/** The steps that need a synced ledger. */
const LEDGER_STEPS = [
  "ledger",
  "verify",
  "reference-size",
  "view-only",
  "rescan",
  "explorer",
  "validator",
] as const;
const STEPS = [...LEDGER_STEPS, "watcher", "verified-blocks", "accounts", "fog"] as const;
const splitList = (text: string) => text.split(",");

const command = new Command("npm run -s bench -- ledger")
  .description(
    "Serves a chain of one-payment blocks on loopback, and measures programs that start from nothing. Requires Linux.",
  )
  .requiredOption("--first-sync <blocks>", "length of the chain; each 100,000 blocks take 1 GB in .state")
  .addOption(
    new Option("--steps <list>", "what to measure").argParser(splitList).default(STEPS, STEPS.join()),
  )
  .addOption(
    new Option("--accounts <list>", "numbers of accounts").argParser(splitList).default([1, 20], "1,20"),
  )
  .option(
    "--against <commit>",
    "compare the ledger and fog steps with a commit or a release's version, such as 0.8",
  )
  .option(
    "--keep <folder>",
    "sync into this new directory and keep it; without the ledger step, reuse the ledger in it",
  )
  .option(
    "--ledger-program <path>",
    "compare with a program that has the flags of the reference's ledger-from-archive",
  )
  .option(
    "--wallet-program <path>",
    "compare with a program that has the flags and the API of the reference's mobilecoind",
  )
  .option(
    "--on-top-of <folder>",
    "also append the blocks to this ledger, which --steps none --ledger FOLDER has generated",
  )
  .option("--folder <folder>", "where to store the programs' data", tmpdir())
  .option("--json", "print the results as one JSON value")
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .parse();
const parsed = z
  .object({
    firstSync: z.coerce.number().int().min(1_000),
    steps: z.array(z.enum(STEPS)),
    accounts: z.array(z.coerce.number().int().min(1).max(ACCOUNTS.length)),
    against: z.string().optional(),
    keep: z.string().optional(),
    ledgerProgram: z.string().optional(),
    walletProgram: z.string().optional(),
    onTopOf: z.string().optional(),
    folder: z.string(),
    json: z.boolean().default(false),
  })
  .safeParse(command.opts());
const options = parsed.data ?? command.error(z.prettifyError(parsed.error));
const { steps, against, keep, ledgerProgram, walletProgram, onTopOf } = options;
const isReused = keep !== undefined && existsSync(keep);
if (isReused && steps.includes("ledger"))
  command.error(`${keep} already exists: pass a new directory to --keep, or remove "ledger" from --steps`);
if (against !== undefined && !steps.includes("ledger") && !steps.includes("fog"))
  command.error('--against compares the ledger and fog steps: add "ledger" or "fog" to --steps');
if (against !== undefined && ledgerProgram !== undefined)
  command.error("--against and --ledger-program specify two baselines: pass only one of them");

interface Result extends Usage {
  readonly name: string;
  readonly storedBytes: number;
  readonly downloadedBytes: number;
  /** The download divided by the size of the chain. */
  readonly downloadedCopies: number;
  readonly deviceWrites: number | undefined;
  /** The result that this one is divided by. */
  baseline?: Result | undefined;
}

const home = mkdtempSync(join(options.folder, "bench-first-sync-"));
process.once("exit", () => rmSync(home, { recursive: true, force: true }));
for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => process.exit(130));
const results: Result[] = [];
let shareOfReferenceSize: number | undefined;

/** Runs a task with new servers. Unless `ledger` is set, the task starts without a ledger. */
async function run(name: string, chain: Chain, task: (setting: Setting) => Promise<Usage>, ledger?: string) {
  process.stderr.write(`measuring ${name} ...\n`);
  const scratch = mkdtempSync(join(home, "run-"));
  const paths = { directory: join(scratch, "data"), ledger: ledger ?? join(scratch, "ledger") };
  for (const path of Object.values(paths)) mkdirSync(path, { recursive: true });
  const readStored = () => sum(Object.values(paths).map(measureDisk));
  const before = readStored();
  await using servers = await serveChain(chain);
  const readDeviceWrites = countDeviceWrites(paths.ledger);
  const usage = await task({ chain, servers, ...paths });
  const result: Result = {
    name,
    ...usage,
    deviceWrites: readDeviceWrites(),
    storedBytes: readStored() - before,
    downloadedBytes: servers.sentBytes(),
    downloadedCopies: servers.sentBytes() / (chain.offsets.at(-1) ?? 0),
  };
  rmSync(scratch, { recursive: true });
  results.push(result);
  // A long run must not lose its earlier results if a later step fails.
  process.stderr.write(`${JSON.stringify({ ...result, responseMs: undefined })}\n`);
  return result;
}

const commit = against === undefined ? undefined : otherCommit(against);
const chain = await loadChain(options.firstSync);
if (onTopOf !== undefined || LEDGER_STEPS.some((step) => steps.includes(step))) {
  const ledger = resolve(keep ?? join(home, "ledger"));
  if (isReused) await requireCompleteLedger(ledger, chain);
  const ours = isReused ? undefined : await run("ledger", chain, syncLedger, ledger);
  if (ours !== undefined && commit !== undefined)
    ours.baseline = await run(`ledger, ${commit.name}`, chain, (setting) => syncLedger(setting, commit));
  if (ours !== undefined && ledgerProgram !== undefined)
    ours.baseline = await run("ledger, other program", chain, (setting) =>
      importLedger(setting, ledgerProgram),
    );
  if (steps.includes("verify")) await run("verify", chain, verifyLedger, ledger);
  if (steps.includes("reference-size")) {
    const copy = await run("copy in the reference's format", chain, convertToReference, ledger);
    shareOfReferenceSize = measureDisk(ledger) / copy.storedBytes;
  }
  if (steps.includes("view-only")) await run("view-only account", chain, scanViewOnly, ledger);
  if (steps.includes("rescan")) await run("rescan", chain, (setting) => syncAccounts(setting, 1), ledger);
  if (steps.includes("explorer")) await run("explorer index", chain, indexLedger, ledger);
  if (steps.includes("validator")) await run("new validator", chain, joinNetwork, ledger);
  if (keep === undefined) rmSync(ledger, { recursive: true });
  if (onTopOf !== undefined) {
    const base = LedgerStore.open(onTopOf, { readOnly: true });
    const [name, extension] = [
      `ledger, after ${base.txOutCount()} outputs`,
      await loadChain(options.firstSync, base),
    ];
    await base.close();
    (await run(name, extension, syncLedger, onTopOf)).baseline = ours;
  }
}
if (steps.includes("verified-blocks"))
  await run("verified blocks", chain, (setting) => scanViewOnly(setting, true));
if (steps.includes("watcher")) await run("watcher", chain, watchArchive);
for (const count of steps.includes("accounts") ? options.accounts : []) {
  const name = `ledger and ${count} ${count === 1 ? "account" : "accounts"}`;
  const ours = await run(name, chain, (setting) => syncAccounts(setting, count));
  if (walletProgram !== undefined)
    ours.baseline = await run(`${name}, other program`, chain, (setting) =>
      syncAccounts(setting, count, walletProgram),
    );
}
if (steps.includes("fog")) {
  const ours = await run("fog run", chain, startFogHost);
  if (commit !== undefined)
    ours.baseline = await run(`fog run, ${commit.name}`, chain, (setting) => startFogHost(setting, commit));
}

const megabytes = (bytes: number) => `${Math.round(bytes / 1e6)} MB`;
const perBlock = (count: number | undefined) =>
  count === undefined ? "unknown" : (count / options.firstSync).toFixed(2);
const ratio = (result: Result, key: "seconds" | "cpuSeconds") =>
  result.baseline === undefined ? "" : ` (${(result[key] / result.baseline[key]).toFixed(2)})`;
const describeMemory = ({ privateBytes, plannedBytes }: Result) =>
  megabytes(privateBytes) + (plannedBytes === undefined ? "" : ` (${megabytes(plannedBytes)} planned)`);
const describeResponses = ({ responseMs: times }: Result) =>
  [0.5, 0.99, 1].flatMap((share) => times[Math.ceil(share * times.length) - 1]?.toFixed(0) ?? []).join(" / ");
if (options.json) {
  const rows = results.map(({ baseline, ...result }) => ({ ...result, baseline: baseline?.name }));
  process.stdout.write(
    `${JSON.stringify({ blocks: options.firstSync, shareOfReferenceSize, results: rows })}\n`,
  );
} else {
  process.stdout.write(
    `${options.firstSync} blocks, ${megabytes(chain.offsets.at(-1) ?? 0)} in the archive\n`,
  );
  const rows = results.map((result) => [
    result.name,
    {
      elapsed: `${result.seconds.toFixed(1)} s${ratio(result, "seconds")}`,
      "CPU per block": `${((1_000 * result.cpuSeconds) / options.firstSync).toFixed(2)} ms${ratio(result, "cpuSeconds")}`,
      memory: describeMemory(result),
      stored: megabytes(result.storedBytes),
      written: megabytes(result.writtenBytes),
      "writes per block (calls / device)": `${perBlock(result.writeRequests)} / ${perBlock(result.deviceWrites)}`,
      downloaded: `${megabytes(result.downloadedBytes)} (${result.downloadedCopies.toFixed(2)} copies)`,
      "API ms (median / 99% / max)": describeResponses(result),
    },
  ]);
  console.table(Object.fromEntries(rows));
  if (shareOfReferenceSize !== undefined)
    process.stdout.write(
      `The ledger takes ${shareOfReferenceSize.toFixed(3)} of its size in the reference's format.\n`,
    );
}
process.exit();
