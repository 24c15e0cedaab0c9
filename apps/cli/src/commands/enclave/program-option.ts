import { Option } from "commander";
import { PROGRAM_NAMES } from "./programs.ts";

export function programOption(): Option {
  return new Option("--program <name>", "server that the enclave belongs to")
    .choices(PROGRAM_NAMES)
    .default("consensus");
}
