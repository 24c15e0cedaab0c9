/** `npm run payment-test`: two devices of one account pay while answers are lost, nodes die and fees change. */
import { parseArgs } from "node:util";
import { onStopSignal } from "../packages/node/service/src/run/stop-signals.ts";
import { simulatePayments } from "./payments/simulate-payments.ts";

const USAGE = `usage: npm run -s payment-test [-- --payments N] [--seed N] [--json]

Two devices of one account pay the invoices of a shop over a network that loses requests and answers, whose nodes die with
what they hold, and which changes its fees. Transactions, ledger and validation are real, time is not. Then every payment
that was confirmed must be in the ledger once, and none that failed.

  --payments N   how many (default 1000, which takes some minutes)
  --seed N       what goes wrong when (default: another each time)
  --json         one JSON value with the result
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
    `${report.confirmed} payments confirmed, ${report.failed} given up, ${report.madeAgain} failures made good by paying again; ` +
      `${report.blocks} blocks\n` +
      `${faults.requestsLost} requests and ${faults.answersLost} answers lost, ${faults.nodesKilled} nodes killed, ` +
      `fees changed ${faults.rulesChanged} times\n` +
      (wrong.length === 0 ? "all as it must be\n" : `WRONG:\n  ${wrong.join("\n  ")}\n`),
  );
}
process.exitCode = interrupted.signal.aborted ? 130 : wrong.length > 0 ? 1 : 0;

function wholeNumber(name: string, text: string, least: number): number {
  const value = Number(text);
  if (/^\d+$/.test(text) && value >= least && Number.isSafeInteger(value)) return value;
  process.stderr.write(`--${name} takes a whole number from ${least} on, not "${text}"\n`);
  process.exit(2);
}
