/** `npm run test:rehearsal`: runs the main network rehearsal at full size. See docs/rehearsal.md. */
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";

const runner = fileURLToPath(new URL("../scripts/test.ts", import.meta.url));
const { status } = spawnSync(
  process.execPath,
  [runner, "integration/rehearsal", "--verbose", ...process.argv.slice(2)],
  { stdio: "inherit", env: { MOBILECOIN_TEST_REHEARSAL_BLOCKS: "100000", ...process.env } },
);
process.exit(status ?? 1);
