import { Option } from "commander";
import { userPath } from "../../core/user-path.ts";

export function directoryOption(): Option {
  return new Option("--dir <folder>", "this host's directory")
    .env("MC_FOG_DIR")
    .default(userPath("fog"), "./fog");
}
