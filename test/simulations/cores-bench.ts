/**
 * `npm run bench -- cores`: measures the CPU time that the threads of real nodes spend on a payment.
 *
 * It runs one node alone, and then three with 100 ms round trips. One round of payments measures each thread's total,
 * and a profiled round divides it among the stages. The results exclude SCP.
 *
 * A stage's floor is the time of its required arithmetic, at 10.9 ns per field multiplication and 0.27 µs per Keccak
 * permutation (Intel Xeon). For a payment with two inputs, the floors are:
 *
 * | Stage | Work | Floor |
 * |---|---|---|
 * | Two rings | 194,000 field multiplications, of which about 185,000 are required | 2.0 ms |
 * | The range proof | 120,000 alone, 31,600 in a batch of 8 and 23,500 in one of 16, of which about 14,000 are required | 0.15 ms |
 * | Three transcripts | 3,430 Keccak permutations | 0.9 ms |
 * | 22 membership proofs | 528 BLAKE2b blocks and 132 Keccak permutations | About 0.1 ms |
 *
 * Each ring member needs about 8,350 multiplications: 5,290 for three chains of 252 doublings, 1,800 for additions, 560
 * for two decodings, 580 for the hash to a point, and 120 for the encodings. Its results are hashed, so rings cannot
 * share doublings.
 *
 * The remaining savings are therefore in overhead. No function dominates the main thread: most of its time is Node.js's
 * HTTP/2, stream and socket code, and each payment crosses the enclave's socket five times.
 */
import { availableParallelism } from "node:os";
import { Command } from "commander";
import { exitOnSignals } from "./network/cleanup.ts";
import { DEFAULT_LEDGER_OUTPUTS, loadFixture } from "./network/fixture.ts";
import { installOurProgram } from "./network/installed-programs.ts";
import { calibrate, countCalibrationPayments } from "./network/measured-costs.ts";
import { parseInteger, parsePaymentCount } from "./network/options.ts";

const command = new Command("npm run -s bench -- cores")
  .description(
    "Measures the CPU time per payment of each stage and thread of nodes from the installed package. Requires Linux and two cores.",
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
