/**
 * `npm run simulate -- hostile`: sends malformed, oversized, replayed and out-of-order requests to running nodes and wallet
 * services, and costly responses to clients.
 */
import { parseArgs } from "node:util";
import { onStopSignal } from "../../packages/node/service/src/run/stop-signals.ts";

const USAGE = `usage: npm run -s simulate -- hostile [--target T] [--requests N] [--seed S] [--from N] [--patience S] [--json]

Starts servers on loopback ports and sends them hostile requests while honest clients make payments. The run fails if a
server exits, logs an error, leaks memory or handles, leaves a request unanswered, disturbs an honest client, or reveals
anything to an unauthenticated caller.

  node             the client, peer and admin ports of a node, and a second node that requires credentials
  wallet-service   JSON-RPC, feeds, WebSockets, the JSON gateway and gRPC of one service with an API key and one without
  responses        the clients of a peer, a block source, a report server and Fog, which must bound the memory and CPU time of a response

  --target T     node, wallet-service or responses (default: all)
  --requests N   requests per target (default: 100000 for node, 10000 for wallet-service, 1000 for responses)
  --seed S       the seed from which the requests derive (default: 1)
  --from N       the number of the first request, to reproduce a failure
  --patience S   the time limit in seconds for health checks, wallet service requests and decoding (default: 10); raise it on a busy machine
  --json         print the counts as one JSON value
`;

const { values } = parseArgs({
  options: {
    target: { type: "string" },
    requests: { type: "string" },
    seed: { type: "string", default: "1" },
    from: { type: "string", default: "0" },
    patience: { type: "string", default: "10" },
    json: { type: "boolean", default: false },
    help: { type: "boolean", short: "h", default: false },
  },
});
if (values.help) {
  process.stdout.write(USAGE);
  process.exit(0);
}
const [requests, seed, from, patience] = [
  values.requests ?? "1",
  values.seed,
  values.from,
  values.patience,
].map(Number);
if (
  requests === undefined ||
  seed === undefined ||
  from === undefined ||
  patience === undefined ||
  ![requests, seed, from, patience].every((value) => Number.isInteger(value) && value >= 0) ||
  requests < 1
) {
  process.stderr.write(
    `--requests must be a positive integer; --seed, --from and --patience must be non-negative integers\n\n${USAGE}`,
  );
  process.exit(2);
}

const { target } = values;
if (target !== undefined && !["node", "wallet-service", "responses"].includes(target)) {
  process.stderr.write(`--target must be node, wallet-service or responses\n\n${USAGE}`);
  process.exit(2);
}

// Import these modules lazily. They load the node and wallet code, which would delay the report of an invalid argument.
const { hostileRequests } = await import("./hostile/run.ts");
const { hostileWalletService } = await import("./hostile/wallet-service/run.ts");
const { hostileResponses } = await import("./hostile/responses/run.ts");
const interrupted = new AbortController();
onStopSignal((again) => (again ? process.exit(130) : interrupted.abort()));
const optionsFor = (defaultRequests: number) => ({
  requests: values.requests === undefined ? defaultRequests : requests,
  seed,
  from,
  patienceMs: patience * 1000,
  log: (line: string) => process.stderr.write(`${line}\n`),
  signal: interrupted.signal,
});
const isSelected = (name: string) => (target ?? name) === name && !interrupted.signal.aborted;
const node = isSelected("node") ? await hostileRequests(optionsFor(100_000)) : undefined;
const walletService = isSelected("wallet-service")
  ? await hostileWalletService(optionsFor(10_000))
  : undefined;
const responses = isSelected("responses") ? await hostileResponses(optionsFor(1_000)) : undefined;
const failures = [node, walletService, responses].flatMap((report) => report?.failures ?? []);

const print = (line: string) => process.stdout.write(`${line}\n`);
const durations = ({ medianMs, slowestMs }: { medianMs: number; slowestMs: number }) =>
  `median ${medianMs} ms, slowest ${slowestMs} ms`;
if (values.json) print(JSON.stringify({ ...node, failures, walletService, responses }, undefined, 2));
else {
  for (const [kind, outcomes] of [node, walletService, responses].flatMap((report) =>
    Object.entries(report?.answers ?? {}),
  )) {
    const counts = Object.entries(outcomes).sort(([, a], [, b]) => b - a);
    print(`${kind}: ${counts.map(([outcome, count]) => `${outcome} ${count}`).join(", ")}`);
  }
  if (node !== undefined) {
    const { payments, health } = node;
    print(
      `node: ${node.requests} requests in ${node.seconds.toFixed(0)} s; ${payments.confirmed} payments confirmed over ` +
        `${payments.handshakes} session (${durations(payments)}); health checks: ${durations(health)}`,
    );
  }
  if (walletService !== undefined) {
    const { payments, reads } = walletService;
    print(
      `wallet service: ${walletService.requests} requests in ${walletService.seconds.toFixed(0)} s; ` +
        `${payments.confirmed} payments confirmed (${durations(payments)}); ${reads.count} honest reads (${durations(reads)})`,
    );
  }
  if (responses !== undefined) {
    print(
      `responses: ${responses.requests} calls; peak memory growth ${responses.peakGrowthMiB.toFixed(0)} MiB; ` +
        `slowest call ${responses.slowestCpuMs.toFixed(0)} ms of CPU time`,
    );
  }
  print(`${failures.length} failures (seed ${seed})`);
}
process.exitCode = interrupted.signal.aborted ? 130 : failures.length > 0 ? 1 : 0;
