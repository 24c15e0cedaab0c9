import type { SigStruct } from "@mobilecoin-ts/attestation";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { SgxLock, SourceLock } from "../../enclave/lock-files.ts";

/** The DEBUG bit of an enclave's attributes. */
const DEBUG_FLAG = 0x2n;

/** An input whose rebuilt value is not the locked one. A value is null if that side lacks the input. */
export interface Difference {
  readonly input: string;
  readonly expected: string | null;
  readonly actual: string | null;
}

type Inputs = Readonly<Record<string, string | undefined>>;
type Bundle = SourceLock["bundles"][string];

/** Returns the inputs that were changed, added or removed. */
function compareInputs(expected: Inputs, actual: Inputs): Difference[] {
  return Object.keys({ ...expected, ...actual })
    .filter((input) => expected[input] !== actual[input])
    .map((input) => ({ input, expected: expected[input] ?? null, actual: actual[input] ?? null }));
}

/** Compares two bundles, and also their packages if the sources are available. */
export function compareBundles(expected: Bundle | undefined, actual: Bundle): Difference[] {
  const hasSources = Object.keys(actual.packages).length > 0;
  const listInputs = ({ sha256, securityVersion, packages }: Bundle): Inputs => ({
    ...(hasSources ? packages : {}),
    "security version": `${securityVersion}`,
    bundle: sha256,
  });
  return compareInputs(expected === undefined ? {} : listInputs(expected), listInputs(actual));
}

/** Compares the files, settings and MRENCLAVE of two builds. */
export function compareSgxLocks(expected: SgxLock, actual: SgxLock): Difference[] {
  return [
    ...compareInputs(expected.files, actual.files),
    ...compareInputs(expected.settings, actual.settings),
    ...compareInputs({ MRENCLAVE: expected.mrEnclave }, { MRENCLAVE: actual.mrEnclave }),
  ];
}

/**
 * Compares a SIGSTRUCT with a build. The signer chooses the product ID, security version and debug flag independently
 * of MRENCLAVE, so they can contradict the manifest.
 */
export function compareSigStruct(signed: SigStruct, { mrEnclave, settings }: SgxLock): Difference[] {
  return compareInputs(
    {
      "signed product ID": `${signed.isvProdId}`,
      "signed security version": `${signed.isvSvn}`,
      "signed debug flag": `${(signed.attributesFlags & DEBUG_FLAG) !== 0n}`,
      "signed MRENCLAVE": bytesToHex(signed.mrEnclave),
    },
    {
      "signed product ID": settings["sgx.isvprodid"],
      "signed security version": settings["sgx.isvsvn"],
      "signed debug flag": settings["sgx.debug"],
      "signed MRENCLAVE": mrEnclave,
    },
  );
}
