import { Option } from "commander";

/**
 * Returns a flag such as `--no-verify-blocks` that has its own value, `noVerifyBlocks`. Commander would store it with the
 * positive option, so that the order of the flags and variables would decide between the two.
 */
export function optOutOption(flag: string, description: string, variable: string): Option {
  return Object.assign(new Option(flag, description).env(variable), { negate: false });
}

/** Returns the `--no-api-key` option. */
export function noApiKeyOption(): Option {
  return optOutOption(
    "--no-api-key",
    "start without an API key, so that any client that can connect can spend funds; an existing key stays required",
    "MC_NO_API_KEY",
  );
}
