import { enclaveProgram } from "@mobilecoin-ts/enclave";
import { listMapMemories } from "@mobilecoin-ts/oblivious";
import { COUNTER_LENGTH, SECRET_LENGTH } from "../enclave/egress.ts";
import { ingestEnclave } from "../enclave-api/index.ts";
import { DEFAULT_USER_CAPACITY } from "../server/ingest-server-options.ts";

/** The ingest enclave program, which builds and starts the bundle. Wallets trust the enclave by the bundle's hash. */
export const ingestEnclaveProgram = enclaveProgram(
  ingestEnclave,
  new URL("../enclave/main.ts", import.meta.url),
  ({ capacity = DEFAULT_USER_CAPACITY }) => {
    const table = listMapMemories({ capacity, keySize: SECRET_LENGTH, valueSize: COUNTER_LENGTH });
    // After an egress key rotation, the old table stays allocated until it is garbage collected.
    return [...table, ...table];
  },
);
