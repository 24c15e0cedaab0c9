import { enclaveMain, sealingFor } from "@mobilecoin-ts/enclave/trusted";
import { consensusEnclave } from "../enclave-api/index.ts";
import { ConsensusProgram } from "./consensus-program.ts";
import { handlersOf } from "./handlers.ts";
import { WORKER_TASKS } from "./tasks.ts";

const BLOCK_SIGNING_KEY = "consensus block signing key";

enclaveMain({
  declaration: consensusEnclave,
  bundle: new URL(import.meta.url),
  tasks: WORKER_TASKS,
  setup: ({ platform, pool }) =>
    handlersOf(
      new ConsensusProgram({
        platform,
        sealing: sealingFor(platform, BLOCK_SIGNING_KEY),
        pool,
      }),
    ),
});
