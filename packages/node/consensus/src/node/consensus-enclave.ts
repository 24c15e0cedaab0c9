import type { EnclaveCalls } from "@mobilecoin-ts/enclave";
import type { consensusEnclave } from "../enclave-api/index.ts";

/** The interface through which the rest of the node calls the enclave. */
export type ConsensusEnclave = EnclaveCalls<typeof consensusEnclave>;
