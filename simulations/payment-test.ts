/** `npm run payment-test`: two devices pay from one account while responses are lost, nodes crash and fees change. */
import { parseArgs } from "node:util";
import { onStopSignal } from "../packages/node/service/src/run/stop-signals.ts";
import { simulatePayments } from "./payments/simulate-payments.ts";

const USAGE = `usage: npm run -s payment-test [-- --payments N] [--seed N] [--json]

Two devices that share an account pay a shop's invoices over a network that drops requests and responses, loses pending
transactions in node crashes, and changes its fees. Transactions, the ledger and validation are real; time is simulated.
Afterwards, every confirmed payment must be in the ledger exactly once, and no failed payment may be in it.
  --payments N   the number of payments (default: 1000, which takes several minutes)
  --seed N       selects the faults and their timing (default: random)
  --json         print the result as one JSON value
`;

const { values } = parseArgs({
  options: {
    payments: { type: "string", default: "1000" },
    seed: { type: "string", default: String(Math.floor(Math.random() * 1e9)) },
    json: { type: "boolean", default: false },
    help: { type: "boolean", short: "h", default: false },
  },
});
if (values.help) {
  process.stdout.write(USAGE);
  process.exit(0);
}

const payments = wholeNumber("payments", values.payments, 1);
const seed = wholeNumber("seed", values.seed, 0);
const interrupted = new AbortController();
using _ = onStopSignal((again) => (again ? process.exit(130) : interrupted.abort()));
process.stderr.write(`seed ${seed}\n`);

const { faults, wrong, ...report } = await simulatePayments({
  payments,
  seed,
  signal: interrupted.signal,
  onProgress: (done) => {
    if (done % 50 === 0) process.stderr.write(`${done} of ${payments} payments\n`);
  },
});
if (values.json) {
  process.stdout.write(`${JSON.stringify({ ...report, faults, wrong }, undefined, 2)}\n`);
} else {
  process.stdout.write(
    `${report.confirmed} payments confirmed, ${report.failed} abandoned, ${report.madeAgain} retries; ` +
      `${report.blocks} blocks\n` +
      `${faults.requestsLost} requests and ${faults.answersLost} responses lost, ${faults.nodesKilled} nodes killed, ` +
      `fees changed ${faults.rulesChanged} times\n` +
      (wrong.length === 0 ? "all checks passed\n" : `FAILED:\n  ${wrong.join("\n  ")}\n`),
  );
}
process.exitCode = interrupted.signal.aborted ? 130 : wrong.length > 0 ? 1 : 0;

function wholeNumber(name: string, text: string, least: number): number {
  const value = Number(text);
  if (/^\d+$/.test(text) && value >= least && Number.isSafeInteger(value)) return value;
  process.stderr.write(`--${name} must be an integer of at least ${least}, got "${text}"\n`);
  process.exit(2);
}
