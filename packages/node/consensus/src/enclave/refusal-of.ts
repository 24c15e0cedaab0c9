import { AttestationError } from "@mobilecoin-ts/attestation";
import { CodedError } from "@mobilecoin-ts/runtime";
import { TransactionError } from "@mobilecoin-ts/transaction";
import type { Refusal } from "../enclave-api/index.ts";
import { ConsensusError } from "../error.ts";
import { proposeTxResultOf } from "../propose-tx-result.ts";

/** Converts an error to the form that is reported to the host, using the error names in 04 section 2.14.5. */
export function refusalOf(error: unknown): Refusal {
  if (error instanceof AttestationError) {
    return { code: "Attest", message: `${error.code}: ${error.message}`, result: undefined };
  }
  if (error instanceof TransactionError) {
    const code = error.area === "feeMap" ? "FeeMap" : "MalformedTx";
    return { code, message: error.message, result: proposeTxResultOf(error) };
  }
  if (error instanceof ConsensusError) {
    const about = error.code === "MalformedTx" ? error.cause : error;
    return { code: error.code, message: error.message, result: proposeTxResultOf(about) };
  }
  // The message of an unexpected error could contain secrets, so it must not leave the enclave.
  const kind = error instanceof Error ? error.name : typeof error;
  return { code: "Poison", message: `the enclave failed: ${kind}`, result: undefined };
}

/** An error that is reported to the host. Only `code`, `message` and `data` cross the enclave boundary. */
export class EnclaveRefusal extends CodedError<string> {
  constructor({ code, message, result }: Refusal) {
    super("EnclaveRefusal", code, message, result === undefined ? {} : { data: { result } });
  }
}
