import { PROGRAM_NAMES } from "@mobilecoin-ts/operations/enclaves/programs";
import { Option } from "commander";

export function programOption(): Option {
  return new Option("--program <name>", "server that the enclave belongs to")
    .choices(PROGRAM_NAMES)
    .default("consensus");
}
