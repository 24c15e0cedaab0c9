/**
 * `npm run simulate -- kill [--kills N]`: repeatedly kills a process that appends blocks, and checks the ledger after each
 * kill.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { killTest } from "./kill/kill-test.ts";

const { values } = parseArgs({
  options: {
    kills: { type: "string", default: "100" },
    help: { type: "boolean", short: "h", default: false },
  },
});
if (values.help) {
  process.stdout.write("usage: npm run simulate -- kill [--kills N]   (default 100)\n");
  process.exit(0);
}
const kills = Number(values.kills);
if (!Number.isInteger(kills) || kills < 1) {
  process.stderr.write(`--kills must be a positive integer, got "${values.kills}"\n`);
  process.exit(2);
}

const directory = mkdtempSync(join(tmpdir(), "kill-test-"));
try {
  const result = await killTest({
    folder: directory,
    kills,
    random: Math.random,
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
