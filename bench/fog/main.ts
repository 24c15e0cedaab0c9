/**
 * `npm run bench -- fog`: measures Fog's maps, services and enclaves in isolation.
 *
 * Each benchmark's method is in its `*-figures.ts` file. The servers use their own configuration. The startup
 * benchmarks need Linux and PostgreSQL, and generate their data on the first run. The query benchmarks' load generator
 * shares the cores with the servers.
 */
import { execFileSync, fork } from "node:child_process";
import { dirname, join } from "node:path";
import { parseArgs } from "node:util";
import { type OtherCommit, otherCommit } from "../../test/testkit/commits/other-commit.ts";
import { installOurCommand } from "../../test/testkit/package/installed-command.ts";
import { type Benchmark, benchmarks } from "./benchmarks.ts";
import { type Figure, printFigures } from "./figure.ts";
import { COMMAND_VARIABLE } from "./server-commands.ts";

const PUBLISHER = "packages/devnet/src/nodes/publisher.ts";
/** Earlier commits have this file elsewhere. */
const FREE_PORTS = "packages/node/service/src/run/free-ports.ts";

const USAGE = `usage: npm run -s bench -- fog [--only PREFIXES] [--against COMMIT] [--quick] [--json]

Measures Fog's oblivious maps, server startup and a host's restart with up to 10 million records, query throughput, overload,
a wallet's bytes and round trips, ingest, the delay from Confirm to the recipient's balance, an idle wallet's requests, and fog run against separate servers.
Run it on an idle machine with two cores and 16 GB of memory.
  --only PREFIXES   run only the benchmarks whose names start with one of these, such as map. or poll.,payment.visible
  --against COMMIT  also run the map, startup, restart, call, poll, ingest and payment benchmarks in another commit or a release, such as 0.11, and print the ratios
  --quick           use small maps and few payments, for a rough result
  --json            print one JSON object
`;

const { values: options } = parseArgs({
  options: {
    only: { type: "string", default: "" },
    against: { type: "string" },
    quick: { type: "boolean", default: false },
    json: { type: "boolean", default: false },
    help: { type: "boolean", short: "h", default: false },
  },
});
if (options.help) {
  process.stdout.write(USAGE);
  process.exit(0);
}

/** Runs a benchmark in a dedicated process, so that it inherits no memory from earlier ones. */
function run(name: string, directory: string, execPath: string): Promise<readonly Figure[]> {
  const child = fork(join(directory, "run-benchmark.ts"), [name, options.quick ? "quick" : "full"], {
    execPath,
    stdio: ["ignore", 2, 2, "ipc"],
  });
  return new Promise((resolve, reject) => {
    let figures: readonly Figure[] | undefined;
    child.once("message", (message: readonly Figure[]) => {
      figures = message;
    });
    child.once("close", () =>
      figures === undefined
        ? reject(new Error(`benchmark ${name} failed; see its output above`))
        : resolve(figures),
    );
  });
}

/** Runs a benchmark in another commit. Its devnet gets this commit's archive publisher, which stands in for production's. */
async function runIn(other: OtherCommit, name: string): Promise<readonly Figure[]> {
  other.lend("bench/ledger/first-sync", "compared/ledger");
  for (const file of [PUBLISHER, FREE_PORTS]) other.lend(file, dirname(file));
  try {
    return await run(name, other.lend("bench/fog"), other.node);
  } finally {
    // Tests share the checkout.
    execFileSync("git", ["checkout", "--quiet", "--", "packages"], { cwd: other.directory });
  }
}

const selected = new Set<Benchmark>();
const all = benchmarks(options.quick);
for (const prefix of options.only.split(",")) {
  const matches = all.filter(({ name }) => name.startsWith(prefix) || prefix.startsWith(name));
  if (matches.length === 0) {
    process.stderr.write(`no benchmark name starts with "${prefix}"\n`);
    process.exit(2);
  }
  for (const benchmark of matches) selected.add(benchmark);
}
const other = options.against === undefined ? undefined : otherCommit(options.against);
// A comparison runs both commits from source.
if (other === undefined && selected.values().some(({ runsHost }) => runsHost))
  process.env[COMMAND_VARIABLE] = await installOurCommand((line) => process.stderr.write(`${line}\n`));
const results: Figure[] = [];
for (const { name, isComparable } of selected) {
  process.stderr.write(`measuring ${name} ...\n`);
  const figures = await run(name, import.meta.dirname, process.execPath);
  let baselines: readonly Figure[] = [];
  if (other !== undefined && isComparable) {
    process.stderr.write(`measuring ${name} in ${other.name} ...\n`);
    baselines = await runIn(other, name);
  }
  for (const figure of figures) {
    const baseline = baselines.find((candidate) => candidate.name === figure.name)?.value;
    results.push(baseline === undefined ? figure : { ...figure, baseline });
  }
}
if (options.json) process.stdout.write(`${JSON.stringify({ against: other?.name, results })}\n`);
else printFigures(results);
