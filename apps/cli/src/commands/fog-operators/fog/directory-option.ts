import { userPath } from "@mobilecoin-ts/operations";
import { Option } from "commander";

export function directoryOption(): Option {
  return new Option("--dir <folder>", "this host's directory")
    .env("MC_FOG_DIR")
    .default(userPath("fog"), "./fog");
}
