/** `npm run bench -- fog`: measures Fog's maps, services and enclaves in isolation. */
import { fork } from "node:child_process";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { otherCommit } from "../../testkit/commits/other-commit.ts";
import { benchmarks } from "./benchmarks.ts";
import { type Figure, printFigures } from "./figure.ts";

const USAGE = `usage: npm run -s bench -- fog [--only PREFIX] [--against COMMIT] [--quick] [--json]

Measures Fog's oblivious maps, server startup and a host's restart with up to 10 million records, query throughput, overload,
poll sizes, ingest, the delay from Confirm to the recipient's balance, an idle wallet's requests, and fog run against separate servers.
Run it on an idle machine with two cores and 16 GB of memory.
  --only PREFIX     run only the benchmarks whose names start with PREFIX, such as map.
  --against COMMIT  also run the map, startup, restart, call, poll, ingest and payment benchmarks in another commit or a release, such as 0.3, and print the ratios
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

const selected = benchmarks(options.quick).filter(
  ({ name }) => name.startsWith(options.only) || options.only.startsWith(name),
);
if (selected.length === 0) {
  process.stderr.write(`no benchmark name starts with "${options.only}"\n`);
  process.exit(2);
}
const other = options.against === undefined ? undefined : otherCommit(options.against);
const results: Figure[] = [];
for (const { name, isComparable } of selected) {
  process.stderr.write(`measuring ${name} ...\n`);
  const figures = await run(name, import.meta.dirname, process.execPath);
  let baselines: readonly Figure[] = [];
  if (other !== undefined && isComparable) {
    process.stderr.write(`measuring ${name} in ${other.name} ...\n`);
    other.lend("bench/ledger/first-sync", "compared/ledger");
    baselines = await run(name, other.lend("bench/fog"), other.node);
  }
  for (const figure of figures) {
    const baseline = baselines.find((candidate) => candidate.name === figure.name)?.value;
    results.push(baseline === undefined ? figure : { ...figure, baseline });
  }
}
if (options.json) process.stdout.write(`${JSON.stringify({ against: other?.name, results })}\n`);
else printFigures(results);
