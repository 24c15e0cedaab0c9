import type { QuotingPlatform } from "../session/quoting-platform.ts";
import type { AttestationRoot } from "../verify/roots.ts";
import { type SimulatedReportFields, simulatedReportBody } from "./measurement.ts";

export interface SimulatedPlatformOptions extends Omit<SimulatedReportFields, "reportData"> {
  /** The root of the development authority. */
  readonly root: AttestationRoot;
}

/**
 * Returns a simulated platform that reports the given enclave identity. Use it for programs that run without SGX
 * hardware.
 */
export function simulatedPlatform({ root, ...fields }: SimulatedPlatformOptions): QuotingPlatform {
  return {
    createReport: (reportData) => simulatedReportBody({ ...fields, reportData }),
    mrEnclave: fields.mrEnclave,
    attestationRoot: root,
    allowDebug: fields.debug === true,
  };
}
