/**
 * `npm run simulate -- kill`: repeatedly kills a process that appends blocks, and checks the ledger after each
 * kill.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Command } from "commander";
import { parseWholeNumber } from "../../apps/cli/src/options/shared-options.ts";
import { SeededRandom } from "../../packages/protocol/scp/src/simulator/random.ts";
import { killLongSync, killTest } from "./kill/kill-test.ts";

const { kills, seed } = new Command("npm run simulate -- kill")
  .option("--kills <number>", "number of kills", parseWholeNumber(1, 1_000_000), 100)
  .option("--seed <number>", "selects the time of each kill", parseWholeNumber(0, 0xffff_ffff), 1)
  .parse()
  .opts<{ kills: number; seed: number }>();
const random = new SeededRandom(seed);

const directory = mkdtempSync(join(tmpdir(), "kill-test-"));
try {
  await killLongSync({
    folder: join(directory, "long-sync"),
    kills,
    random: () => random.unit(),
    onKill: (done) => {
      if (done % 10 === 0)
        process.stdout.write(`${done} kills of a long sync or a conversion, ledger valid\n`);
    },
  });
  const result = await killTest({
    folder: directory,
    kills,
    random: () => random.unit(),
    onKill: (done, blockCount) => {
      if (done % 10 === 0) process.stdout.write(`${done} kills, ${blockCount} blocks, ledger valid\n`);
    },
  });
  process.stdout.write(
    `${result.kills} kills survived; all ${result.blockCount} blocks were verified; ` +
      `in ${result.blocksAhead} cases the last range was stored but not yet reported\n`,
  );
} catch (error) {
  process.stderr.write(`kill test failed: ${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 1;
} finally {
  rmSync(directory, { recursive: true, force: true });
}
