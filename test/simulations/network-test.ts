/**
 * `npm run simulate -- network`: kills and partitions the nodes of a loaded network, and checks for forks and lost payments.
 */
import { randomInt } from "node:crypto";
import { parseArgs } from "node:util";
import { onStopSignal } from "../../packages/node/service/src/run/stop-signals.ts";
import { networkTest } from "./network/network-test.ts";

const USAGE = `usage: npm run -s simulate -- network [--runs N] [--seed N] [--topology NAME] [--json]

Eight clients send payments to a network with one process per node. Two nodes are killed (SIGKILL) and restarted, one after the
other, and a third is partitioned and reconnected. Then all nodes are killed together three times, and a random subset once. They
restart in a random order, one of them late, and must confirm a new payment each time. Afterwards, all nodes must have the same
blocks, and every accepted payment must be in every ledger.
  --runs N         the number of runs (default: 1)
  --seed N         the first run's seed, which chooses the nodes and their order (default: random)
  --topology NAME  the network topology (default: dense5)
  --json           print the results of all runs as one JSON value
`;

const { values } = parseArgs({
  options: {
    runs: { type: "string", default: "1" },
    seed: { type: "string", default: String(randomInt(2 ** 31)) },
    topology: { type: "string", default: "dense5" },
    json: { type: "boolean", default: false },
    help: { type: "boolean", short: "h", default: false },
  },
});
if (values.help) {
  process.stdout.write(USAGE);
  process.exit(0);
}
const runs = Number(values.runs);
if (!Number.isInteger(runs) || runs < 1) {
  process.stderr.write(`--runs must be a positive integer, got "${values.runs}"\n`);
  process.exit(2);
}
const firstSeed = Number(values.seed);
if (!Number.isSafeInteger(firstSeed) || firstSeed < 0) {
  process.stderr.write(`--seed must be a non-negative integer, got "${values.seed}"\n`);
  process.exit(2);
}

const interrupted = new AbortController();
onStopSignal((again) => (again ? process.exit(130) : interrupted.abort()));

const results = [];
for (let run = 1; run <= runs && !interrupted.signal.aborted; run++) {
  const seed = firstSeed + run - 1;
  process.stderr.write(`run ${run}: seed ${seed}\n`);
  const result = await networkTest({
    seed,
    topology: values.topology,
    log: (line) => process.stderr.write(`run ${run}: ${line}\n`),
    signal: interrupted.signal,
  });
  results.push({ ...result, seed, blocks: Number(result.blocks) });
  const verdict = result.failures.length === 0 ? "passed" : `FAILED: ${result.failures.join("; ")}`;
  process.stderr.write(
    `run ${run}: ${result.accepted} payments accepted, ${result.confirmed} in all ledgers, ${result.blocks} blocks, ${result.seconds.toFixed(0)} s: ${verdict}\n`,
  );
}
const failed = results.filter(({ failures }) => failures.length > 0).length;
if (values.json)
  process.stdout.write(`${JSON.stringify({ runs: results.length, failed, results }, undefined, 2)}\n`);
else process.stdout.write(`${results.length} runs, ${failed} failed\n`);
process.exitCode = interrupted.signal.aborted ? 130 : failed > 0 ? 1 : 0;
