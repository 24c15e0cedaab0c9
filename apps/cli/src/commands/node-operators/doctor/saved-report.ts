import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { Findings } from "@mobilecoin-ts/operations/doctor";
import { VERSION } from "@mobilecoin-ts/runtime/version";
import type { Network } from "@mobilecoin-ts/sdk";
import { type OutputRule, requireFreeOutput, writeOutput } from "../../../files/output-file.ts";

const FORMAT = "mobilecoin-doctor-report-1";
const RULE: OutputRule = {
  isOwn: (content) => JSON.parse(new TextDecoder().decode(content)).format === FORMAT,
};

/** Throws UserError if the file exists and is not an earlier report. */
export function requireReportFile(path: string): void {
  requireFreeOutput(path, RULE);
}

/** Saves the JSON report with the public evidence. Throws UserError if the file cannot be written. */
export function saveReport(path: string, findings: Findings, network: Network | undefined): void {
  const report = {
    format: FORMAT,
    time: new Date().toISOString(),
    program: { version: VERSION, node: process.version, platform: process.platform, arch: process.arch },
    // The description's URLs may contain credentials, so its public fields are copied one by one.
    network: network && {
      name: network.name,
      chainId: network.chainId,
      asOf: network.asOf,
      trust: network.trust,
      signerTrust: network.signerTrust,
      developmentRoot: network.developmentRoot,
      fogAuthority: network.fog?.authoritySpki,
    },
    ...findings.toReport(),
    evidence: findings.evidence,
  };
  const encode = (_: string, value: unknown) => {
    if (value instanceof Uint8Array) return bytesToHex(value);
    return typeof value === "bigint" ? `${value}` : value;
  };
  writeOutput(path, `${JSON.stringify(report, encode, 2)}\n`, RULE);
}
