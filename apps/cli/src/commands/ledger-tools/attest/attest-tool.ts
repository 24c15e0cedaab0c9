import {
  type AttestationEvidence,
  evidenceVerifier,
  type TrustedIdentity,
  type VerifiedEvidence,
} from "@mobilecoin-ts/attestation";
import { readAttestationEvidence } from "@mobilecoin-ts/attestation/files";
import { hexToBytes } from "@mobilecoin-ts/crypto";
import { UserError } from "@mobilecoin-ts/operations";
import { readIdentities, readRoot } from "@mobilecoin-ts/operations/trust";
import { printJson, printTable, type Terminal } from "../../../terminal/terminal.ts";
import { attestEndpoint, showEndpoint } from "./attest-endpoint.ts";
import { describeEvidence, describeVerified } from "./describe-evidence.ts";

export interface VerifyOptions {
  readonly json?: boolean;
  readonly identities?: string;
  readonly enclave: string;
  readonly mrEnclave?: string;
  readonly hardeningAdvisories?: readonly string[];
  readonly configAdvisories?: readonly string[];
  readonly root?: string;
  readonly allowDebug?: boolean;
  readonly at?: string;
}

/** Implements `mobilecoin attest inspect`. */
export async function inspectEvidence(
  terminal: Terminal,
  source: string,
  options: { readonly json?: boolean },
): Promise<void> {
  const evidence = isUri(source) ? await showEndpoint(source) : await evidenceFrom(source);
  print(terminal, describeEvidence(evidence), options);
}

/** Implements `mobilecoin attest verify`. */
export async function verifyEvidence(
  terminal: Terminal,
  source: string,
  options: VerifyOptions,
): Promise<void> {
  print(terminal, describeVerified(await verifySource(source, options)), options);
}

async function verifySource(source: string, options: VerifyOptions): Promise<VerifiedEvidence> {
  const time = timeOf(options.at);
  const verify = evidenceVerifier({
    identities: identitiesOf(options),
    root: await readRoot(options.root),
    time: () => time,
    ...(options.allowDebug === undefined ? {} : { allowDebug: options.allowDebug }),
  });
  try {
    if (isUri(source)) return await attestEndpoint(source, verify);
    const evidence = await evidenceFrom(source);
    return verify(evidence, keyOf(evidence));
  } catch (cause) {
    if (cause instanceof UserError) throw cause;
    throw new UserError(`could not verify ${source} as a trusted enclave`, {
      cause,
      advice:
        "see the cause above, and check the trusted measurement, advisories, root and verification time",
    });
  }
}

function isUri(source: string): boolean {
  return source.includes("://");
}

/**
 * Returns the session key that the evidence claims. The expected key normally comes from a handshake, but evidence that
 * is read from a file has no handshake.
 */
function keyOf(evidence: AttestationEvidence): Uint8Array {
  if (evidence.case === "dcapEvidence") return evidence.value.reportData?.key ?? new Uint8Array(0);
  throw new UserError("a legacy (EPID) report does not include a separate session key", {
    advice: "pass the node's URI instead, because a legacy report can only be verified in a live session",
  });
}

function print(
  terminal: Terminal,
  value: Record<string, unknown>,
  options: { readonly json?: boolean },
): void {
  if (options.json) {
    printJson(terminal, value);
    return;
  }
  const rows = Object.entries(value).flatMap(([name, entry]) =>
    Array.isArray(entry)
      ? entry.map((line, i) => [i === 0 ? name : "", String(line)])
      : [[name, String(entry)]],
  );
  printTable(terminal, rows);
}

async function evidenceFrom(file: string): Promise<AttestationEvidence> {
  try {
    return await readAttestationEvidence(file);
  } catch (cause) {
    throw new UserError(`cannot read attestation evidence from ${file}`, {
      cause,
      advice: "expected a DcapEvidence or VerificationReport message, in binary or hex",
    });
  }
}

function identitiesOf(options: VerifyOptions): readonly TrustedIdentity[] {
  const { identities: file, enclave, mrEnclave, hardeningAdvisories = [], configAdvisories = [] } = options;
  if (mrEnclave !== undefined) {
    if (!/^[0-9a-fA-F]{64}$/.test(mrEnclave)) {
      throw new UserError(`"${mrEnclave}" is not a valid measurement`, {
        advice: "MRENCLAVE must be 64 hex digits",
      });
    }
    return [
      {
        kind: "mrEnclave",
        mrEnclave: hexToBytes(mrEnclave),
        hardeningAdvisories: [...hardeningAdvisories],
        configAdvisories: [...configAdvisories],
      },
    ];
  }
  if (file === undefined) {
    throw new UserError("no trusted enclave identity was specified", {
      advice:
        "pass --identities <file>, or --mr-enclave <hex> along with the advisories that the enclave mitigates",
    });
  }
  return readIdentities(file, enclave);
}

function timeOf(text: string | undefined): Date {
  const time = text === undefined ? new Date() : new Date(text);
  if (Number.isNaN(time.getTime())) {
    throw new UserError(`"${text}" is not a valid time`, { advice: "use the format 2026-11-21T08:00:00Z" });
  }
  return time;
}
