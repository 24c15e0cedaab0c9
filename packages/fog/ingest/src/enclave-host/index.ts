import { enclaveProgram } from "@mobilecoin-ts/enclave";
import { ingestEnclave } from "../enclave-api/index.ts";

/** The ingest enclave program, which builds and starts the bundle. Wallets trust the enclave by the bundle's hash. */
export const ingestEnclaveProgram = enclaveProgram(
  ingestEnclave,
  new URL("../enclave/main.ts", import.meta.url),
);
