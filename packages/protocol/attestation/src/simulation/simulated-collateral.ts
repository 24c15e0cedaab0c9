import { bytesToHex, utf8 } from "@mobilecoin-ts/crypto";
import { type SigningKey, signRaw } from "./certificates.ts";

/** The state of a simulated platform. All profiles except `upToDate` are for testing rejections (05 section 5.2). */
export type SimulationProfile =
  | "upToDate"
  /** The TCB status is `SWHardeningNeeded`, with INTEL-SA-00334 and INTEL-SA-00615. */
  | "swHardeningNeeded"
  | "outOfDate"
  /** The TCB info and QE identity expired a month ago. */
  | "expired"
  /** The TCB info and the certificate specify different processor families. */
  | "wrongFmspc"
  /** The platform's certificate is revoked. */
  | "revokedPck";

/** A processor family id (FMSPC) that Intel does not use. */
export const SIMULATED_FMSPC = Uint8Array.of(0xde, 0xc0, 0xde, 0, 0, 1);
export const SIMULATED_PCE_ID = Uint8Array.of(0, 0);
/** The signer, product id and security version of the simulated quoting enclave. */
export const SIMULATED_QE = {
  mrSigner: new Uint8Array(32).fill(0xde),
  productId: 1,
  securityVersion: 1,
} as const;

const TCB_DATE = "2026-01-01T00:00:00Z";
const OTHER_FMSPC = "dec0deffffff";

export interface Validity {
  readonly from: Date;
  readonly until: Date;
}

/** Returns signed TCB info (version 3) with one level. */
export function simulatedTcbInfo(key: SigningKey, profile: SimulationProfile, validity: Validity): string {
  const advisories: Partial<Record<SimulationProfile, readonly string[]>> = {
    swHardeningNeeded: ["INTEL-SA-00334", "INTEL-SA-00615"],
    outOfDate: ["INTEL-SA-00615"],
  };
  const statuses: Partial<Record<SimulationProfile, string>> = {
    swHardeningNeeded: "SWHardeningNeeded",
    outOfDate: "OutOfDate",
  };
  const advisoryIDs = advisories[profile];
  return signedJson(key, "tcbInfo", {
    id: "SGX",
    version: 3,
    issueDate: seconds(validity.from),
    nextUpdate: seconds(validity.until),
    fmspc: profile === "wrongFmspc" ? OTHER_FMSPC : bytesToHex(SIMULATED_FMSPC),
    pceId: bytesToHex(SIMULATED_PCE_ID),
    tcbType: 0,
    tcbEvaluationDataNumber: 1,
    tcbLevels: [
      {
        tcb: { sgxtcbcomponents: Array.from({ length: 16 }, () => ({ svn: 1 })), pcesvn: 1 },
        tcbDate: TCB_DATE,
        tcbStatus: statuses[profile] ?? "UpToDate",
        ...(advisoryIDs === undefined ? {} : { advisoryIDs }),
      },
    ],
  });
}

/** Returns a signed quoting enclave identity (version 2) with one level. */
export function simulatedQeIdentity(key: SigningKey, validity: Validity): string {
  return signedJson(key, "enclaveIdentity", {
    id: "QE",
    version: 2,
    issueDate: seconds(validity.from),
    nextUpdate: seconds(validity.until),
    tcbEvaluationDataNumber: 1,
    miscselect: "00000000",
    miscselectMask: "FFFFFFFF",
    attributes: "05000000000000000000000000000000",
    attributesMask: "FBFFFFFFFFFFFFFF0000000000000000",
    mrsigner: bytesToHex(SIMULATED_QE.mrSigner).toUpperCase(),
    isvprodid: SIMULATED_QE.productId,
    tcbLevels: [{ tcb: { isvsvn: SIMULATED_QE.securityVersion }, tcbDate: TCB_DATE, tcbStatus: "UpToDate" }],
  });
}

/** Wraps a value in a signed envelope. The signature covers the value's exact bytes. */
function signedJson(key: SigningKey, member: string, value: object): string {
  const text = JSON.stringify(value);
  const signature = bytesToHex(signRaw(key, utf8(text)));
  return `{${JSON.stringify(member)}:${text},"signature":"${signature}"}`;
}

function seconds(time: Date): string {
  return `${time.toISOString().slice(0, 19)}Z`;
}
