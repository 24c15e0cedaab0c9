import { readFileSync } from "node:fs";
import {
  AttestationError,
  type AttestationRoot,
  formatTrustedIdentities,
  INTEL_SGX_ROOT,
  isSigStructSigned,
  MITIGATED_HARDENING_ADVISORIES,
  parseSigStruct,
  parseTrustedIdentities,
  type SigStruct,
  type TrustedIdentity,
} from "@mobilecoin-ts/attestation";
import { readAttestationRoot } from "@mobilecoin-ts/attestation/files";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import type { FogOfAddresses } from "@mobilecoin-ts/sdk";
import { UserError } from "../user-error.ts";
import { userPath } from "../user-path.ts";
import { readAuthoritySpki } from "./fog-authority.ts";

/** Reads an attestation root in PEM or DER format. Defaults to Intel's root. @throws UserError */
export async function readRoot(file: string | undefined): Promise<AttestationRoot> {
  if (file === undefined) return INTEL_SGX_ROOT;
  try {
    return await readAttestationRoot(file);
  } catch (cause) {
    throw new UserError(`cannot read a root of trust from ${file}`, {
      cause,
      advice:
        "expected one certificate in PEM or DER format; a devnet stores its root in development-root.pem",
    });
  }
}

/** Reads the identities of one enclave from a trusted identities file. @throws UserError */
export function readIdentities(file: string, enclave: string): readonly TrustedIdentity[] {
  try {
    return parseTrustedIdentities(readTextFile(file), { name: file }).forEnclave(enclave);
  } catch (cause) {
    throw new UserError(`cannot read trusted identities from ${file}`, {
      cause,
      advice: 'expected JSON such as {"<release>": {"consensus": {"MRENCLAVE": "<64 hex digits>", ...}}}',
    });
  }
}

export interface TrustOptions {
  readonly release: string;
  /** Whether to also trust later versions from the same signer. */
  readonly signer: boolean;
}

/**
 * Returns the contents of a trusted identities file.
 *
 * @param enclaves One `name=file` entry per enclave, where the file is its SIGSTRUCT.
 * @throws UserError
 */
export function trustedFile(enclaves: readonly string[], { release, signer }: TrustOptions): string {
  const identities = enclaves.map((text): [string, TrustedIdentity] => {
    const [, name, file] = /^([\w-]+)=(.+)$/.exec(text) ?? [];
    if (name === undefined || file === undefined) {
      throw new UserError(`expected an enclave name and a file, got ${text}`, {
        advice: "use the format consensus=consensus.css",
        exitCode: 2,
      });
    }
    const signed = readVerifiedSigStruct(userPath(file));
    return [name, signer ? toSignerIdentity(signed) : toEnclaveIdentity(signed.mrEnclave)];
  });
  return formatTrustedIdentities({ releases: new Map([[release, new Map(identities)]]) });
}

/**
 * Reads a SIGSTRUCT (`.css`) and returns a trusted identity. The identity matches any enclave that has the same signer
 * and product as the SIGSTRUCT, and the same or a later version.
 *
 * @throws UserError
 */
export function readSignerIdentity(file: string): TrustedIdentity {
  return toSignerIdentity(readSigStruct(file));
}

function toSignerIdentity({ mrSigner, isvProdId, isvSvn }: SigStruct): TrustedIdentity {
  return {
    kind: "mrSigner",
    mrSigner,
    productId: isvProdId,
    minimumSvn: isvSvn,
    configAdvisories: [],
    hardeningAdvisories: MITIGATED_HARDENING_ADVISORIES,
  };
}

/** Reads a SIGSTRUCT and verifies its signature, as the CPU does before it runs the enclave. @throws UserError */
export function readVerifiedSigStruct(file: string): SigStruct {
  const signed = readSigStruct(file);
  if (isSigStructSigned(signed)) return signed;
  throw new UserError(`${file} has an invalid signature`, {
    advice: "the file was damaged or edited after signing; get a new copy from the enclave's signer",
  });
}

function readSigStruct(file: string): SigStruct {
  try {
    return parseSigStruct(new Uint8Array(readFileSync(file)));
  } catch (cause) {
    if (!(cause instanceof AttestationError || (cause instanceof Error && "code" in cause))) throw cause;
    throw new UserError(`cannot read an enclave identity from ${file}`, {
      cause,
      advice: "pass the enclave's SIGSTRUCT, a .css or .sig file of 1808 bytes",
    });
  }
}

/** Returns the identity that matches exactly one enclave. */
export function toEnclaveIdentity(mrEnclave: Uint8Array): TrustedIdentity {
  return {
    kind: "mrEnclave",
    mrEnclave,
    configAdvisories: [],
    hardeningAdvisories: MITIGATED_HARDENING_ADVISORIES,
  };
}

/** Returns the Fog information of new addresses, from a file with the root certificate. @throws UserError; DocumentError */
export function describeFog(reportUrl: string, authority: string): FogOfAddresses {
  return { reportUrl, reportId: "", authoritySpki: readAuthoritySpki(userPath(authority)) };
}
