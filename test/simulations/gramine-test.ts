/** `npm run simulate -- gramine`: runs the enclaves under an installed Gramine. See docs/operators/sgx.md. */
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { Command } from "commander";
import { parseWholeNumber } from "../../apps/cli/src/options/shared-options.ts";

const { starts, workers, only } = new Command("npm run simulate -- gramine")
  .option("--starts <number>", "number of times to start each enclave", parseWholeNumber(1, 10_000), 3)
  .option("--workers <number>", "number of workers or partitions in each enclave", parseWholeNumber(0, 64), 0)
  .option("--only <pattern>", "run only the tests whose name matches", ".")
  .parse()
  .opts<{ starts: number; workers: number; only: string }>();

const runner = fileURLToPath(new URL("../../scripts/test.ts", import.meta.url));
const { status } = spawnSync(
  process.execPath,
  [runner, "test/integration/gramine/", "--verbose", "-t", only],
  {
    stdio: "inherit",
    env: {
      ...process.env,
      MOBILECOIN_TEST_GRAMINE_STARTS: `${starts}`,
      MOBILECOIN_TEST_GRAMINE_WORKERS: `${workers}`,
    },
  },
);
process.exit(status ?? 1);
