import {
  AttestationError,
  type AttestationErrorCode,
  type AttestationRoot,
  type TcbStatus,
  type TrustedIdentity,
  type VerifiedEvidence,
} from "@mobilecoin-ts/attestation";
import type { NetworkEnclave } from "../network.ts";

/** What an enclave has proved about itself by evidence that holds. */
export interface EnclaveProof {
  /** Measurement of the program, 32 bytes (MRENCLAVE). */
  readonly mrEnclave: Uint8Array;
  /** Hash of the key that signed the program, 32 bytes (MRSIGNER). */
  readonly mrSigner: Uint8Array;
  readonly productId: number;
  readonly securityVersion: number;
  /** The trusted identity that it matched. */
  readonly identity: TrustedIdentity;
  /** Of the machine, as Intel judges it; `identity` allows it. */
  readonly tcbStatus: TcbStatus;
  /** Ids of Intel's advisories that the machine is subject to; `identity` allows all. */
  readonly advisories: readonly string[];
}

/** Why evidence does not count. */
export interface EnclaveRefusal {
  readonly code: AttestationErrorCode;
  /** The step of verification that failed: `identity`, `quote`, `TCB info`. */
  readonly step: string;
  readonly found?: string;
  readonly wanted?: string;
}

/** One look at an enclave's evidence, before anything is sent to it or encrypted for it. */
export interface EnclaveCheck {
  readonly enclave: NetworkEnclave;
  /** The server's; of `fogIngest` that of the report server, which may be of the Fog of whoever is paid. */
  readonly uri: string;
  readonly time: Date;
  /** What evidence has to rest on. A development root proves nothing about hardware. */
  readonly root: AttestationRoot["kind"];
  /** The identities that the enclave was compared with. */
  readonly trusted: readonly TrustedIdentity[];
  readonly outcome:
    | { readonly isProven: true; readonly proof: EnclaveProof }
    | { readonly isProven: false; readonly refusal: EnclaveRefusal };
}

/** How a look at evidence ended, from what the verifier gave or threw. */
export function outcomeOf(result: VerifiedEvidence | AttestationError): EnclaveCheck["outcome"] {
  if (result instanceof AttestationError) return { isProven: false, refusal: refusalOf(result) };
  const { reportBody, identity, tcbStatus, advisories } = result;
  const { mrEnclave, mrSigner, isvProdId: productId, isvSvn: securityVersion } = reportBody;
  return {
    isProven: true,
    proof: { mrEnclave, mrSigner, productId, securityVersion, identity, tcbStatus, advisories },
  };
}

function refusalOf({ code, message, data }: AttestationError): EnclaveRefusal {
  const { step, found, wanted } = data;
  return {
    code,
    step: typeof step === "string" ? step : message.slice(0, message.indexOf(":")),
    ...(typeof found === "string" ? { found } : {}),
    ...(typeof wanted === "string" ? { wanted } : {}),
  };
}
