/** `npm run simulate -- long`: runs the nightly or the weekly files of the long tier. */
import { Command } from "commander";
import { ENDINGS, WEEKLY_ENDING } from "../../scripts/test-run/tiers.ts";

const { seed, weekly } = new Command("npm run simulate -- long")
  .option("--seed <number>", "seed of the property tests")
  .option("--weekly", "run the weekly files instead of the nightly ones", false)
  .parse()
  .opts<{ seed?: string; weekly: boolean }>();

// The tests validate the seed.
if (seed !== undefined) process.env.MOBILECOIN_TEST_SEED = seed;
const endings = ENDINGS.long.filter((ending) => (ending === WEEKLY_ENDING) === weekly);
process.argv.splice(2, Infinity, "long", ...endings);
await import("../../scripts/test.ts");
