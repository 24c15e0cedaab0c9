import {
  AttestationError,
  type AttestationErrorCode,
  type AttestationRoot,
  type TcbStatus,
  type TrustedIdentity,
  type VerifiedEvidence,
} from "@mobilecoin-ts/attestation";
import type { NetworkEnclave } from "../network/network.ts";

/** The properties of an enclave, as proven by its verified attestation evidence. */
export interface EnclaveProof {
  /** The enclave's measurement (MRENCLAVE), 32 bytes. */
  readonly mrEnclave: Uint8Array;
  /** The hash of the key that signed the enclave (MRSIGNER), 32 bytes. */
  readonly mrSigner: Uint8Array;
  /** The product id (ISVPRODID), which distinguishes the enclaves of one signer. */
  readonly productId: number;
  /** The security version number (ISVSVN), which increases with security fixes. */
  readonly securityVersion: number;
  /** The trusted identity that the enclave matched. */
  readonly identity: TrustedIdentity;
  /** The platform's TCB status according to Intel. `identity` permits this status. */
  readonly tcbStatus: TcbStatus;
  /** The ids of the Intel security advisories that apply to the platform. `identity` permits all of them. */
  readonly advisories: readonly string[];
}

/** The reason why attestation evidence was rejected. */
export interface EnclaveRefusal {
  /** The code of the attestation error. */
  readonly code: AttestationErrorCode;
  /** The verification step that failed, such as `identity`, `quote` or `TCB info`. */
  readonly step: string;
  /** The value in the evidence, if the failed step compared two values. */
  readonly found?: string;
  /** The value that the failed step expected, if it compared two values. */
  readonly wanted?: string;
}

/**
 * The result of verifying an enclave's attestation evidence. The evidence is verified before any data is sent to the
 * enclave or encrypted for it.
 */
export interface EnclaveCheck {
  /** The service whose enclave was checked, such as `consensus` or `fogView`. */
  readonly enclave: NetworkEnclave;
  /** The server's URI. For `fogIngest` it is the report server's URI, which may belong to a recipient's Fog service. */
  readonly uri: string;
  /** The time of the check, by the device's clock. */
  readonly time: Date;
  /** The kind of root certificate used to verify the evidence. A development root proves nothing about the hardware. */
  readonly root: AttestationRoot["kind"];
  /** The identities that the enclave was compared with. */
  readonly trusted: readonly TrustedIdentity[];
  /** Whether the enclave proved a trusted identity. */
  readonly outcome:
    | {
        readonly isProven: true;
        /** The verified identity and the platform's status. */
        readonly proof: EnclaveProof;
      }
    | {
        readonly isProven: false;
        /** The reason why the evidence was rejected. */
        readonly refusal: EnclaveRefusal;
      };
}

/** Converts the verifier's result or error to the `outcome` field of an `EnclaveCheck`. */
export function outcomeOf(result: VerifiedEvidence | AttestationError): EnclaveCheck["outcome"] {
  if (result instanceof AttestationError) return { isProven: false, refusal: describeRejection(result) };
  const { reportBody, identity, tcbStatus, advisories } = result;
  const { mrEnclave, mrSigner, isvProdId: productId, isvSvn: securityVersion } = reportBody;
  return {
    isProven: true,
    proof: { mrEnclave, mrSigner, productId, securityVersion, identity, tcbStatus, advisories },
  };
}

function describeRejection({ code, message, data }: AttestationError): EnclaveRefusal {
  const { step, found, wanted } = data;
  return {
    code,
    step: typeof step === "string" ? step : message.slice(0, message.indexOf(":")),
    ...(typeof found === "string" ? { found } : {}),
    ...(typeof wanted === "string" ? { wanted } : {}),
  };
}
