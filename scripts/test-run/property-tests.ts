// Runs before every test file, and configures the property tests.
import * as fc from "fast-check";

const { MOBILECOIN_TEST_SEED = "1" } = process.env;
const seed = Number(MOBILECOIN_TEST_SEED);
if (!Number.isSafeInteger(seed))
  throw new Error(`MOBILECOIN_TEST_SEED must be an integer, got "${MOBILECOIN_TEST_SEED}"`);

fc.configureGlobal({
  ...fc.readConfigureGlobal(),
  seed,
  // Lets arrays grow to a property's `maxLength`, instead of the default of ten elements.
  defaultSizeToMaxWhenMaxSpecified: true,
});
