/** `npm run bench -- cores`: measures the CPU time that the threads of real nodes spend on a payment. */
import { availableParallelism } from "node:os";
import { Command } from "commander";
import { exitOnSignals } from "./network/cleanup.ts";
import { DEFAULT_LEDGER_OUTPUTS, loadFixture } from "./network/fixture.ts";
import { installOurProgram } from "./network/installed-programs.ts";
import { calibrate, countCalibrationPayments } from "./network/measured-costs.ts";
import { parseInteger, parsePaymentCount } from "./network/options.ts";

const command = new Command("npm run -s bench -- cores")
  .description(
    "Measures the CPU time per payment of each stage and thread of nodes from the installed package. Requires Linux and two cores. See bench/README.md.",
  )
  .option("--seed <n>", "accepted for compatibility, and ignored", parseInteger(0, Number.MAX_SAFE_INTEGER))
  .option("--payments <n>", "payments in each timed round", parsePaymentCount, 1000)
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))
  .parse();
const { payments } = command.opts<{ readonly payments: number }>();
const localCores = availableParallelism();
if (process.platform !== "linux" || localCores < 2)
  command.error("error: this benchmark requires Linux and at least two cores");

const log = (line: string): void => void process.stderr.write(`${line}\n`);
const print = (line: string): void => void process.stdout.write(`${line}\n`);

exitOnSignals();
const fixture = await loadFixture(DEFAULT_LEDGER_OUTPUTS, countCalibrationPayments(payments), log);
const paymentBytes = fixture.payments[0]!.length;
const { costs, single } = await calibrate(await installOurProgram(log), fixture, payments, log);

print(`Measured CPU time per payment of ${(paymentBytes / 1000).toFixed(0)} KB, in ms`);
for (const [stage, cost] of Object.entries(costs)) {
  const text =
    typeof cost === "number"
      ? cost.toFixed(2)
      : `${cost.main.toFixed(2)} on the main thread, ${cost.enclave.toFixed(2)} on the enclave's`;
  print(`  ${stage.padEnd(12)}${text}`);
}
print(
  `\nOne node that shares ${localCores} cores with its clients: ${single.perSecond.toFixed(0)} payments/s`,
);
