import type { AttestationEvidence, EvidenceVerifier, VerifiedEvidence } from "@mobilecoin-ts/attestation";
import { AttestedConnection } from "@mobilecoin-ts/connection";
import { grpcEvidenceSource } from "@mobilecoin-ts/ledger-sync";
import { UserError } from "@mobilecoin-ts/operations";
import { grpcTransport } from "@mobilecoin-ts/service";
import { SERVICES, type ServiceKind, ServiceUri } from "@mobilecoin-ts/wire";
import { interruptible } from "../../../core/interruptible.ts";

/** The services that establish sessions through `attest.AttestedApi`. */
const ATTESTED: readonly ServiceKind[] = ["consensusClient"];

const TIMEOUT_MS = 30_000;

/** Opens an attested session with a running node and returns its verified evidence. */
export async function attestEndpoint(text: string, verify: EvidenceVerifier): Promise<VerifiedEvidence> {
  const uri = parseUri(text);
  using transport = grpcTransport(uri);
  const connection = new AttestedConnection({ transport, responderId: uri.responderId, verify });
  return await interruptible("nothing was changed", (signal) => connection.attest(signal));
}

/** Fetches the attestation evidence of a running node without verifying it. */
export async function showEndpoint(text: string): Promise<AttestationEvidence> {
  const uri = parseUri(text);
  using transport = grpcTransport(uri, { timeoutMs: TIMEOUT_MS });
  return await interruptible("nothing was changed", grpcEvidenceSource(uri.responderId, transport));
}

function parseUri(text: string): ServiceUri {
  const scheme = text.slice(0, text.indexOf("://")).replace(/^insecure-/, "");
  const kind = ATTESTED.find((candidate) => SERVICES[candidate].scheme === scheme);
  if (kind === undefined) {
    throw new UserError(`${text} is not the URI of a service that this command can attest`, {
      advice: "pass the URI of a consensus node: mc://host:port/ or insecure-mc://host:port/",
    });
  }
  try {
    return new ServiceUri(kind, text);
  } catch (cause) {
    throw new UserError(`${text} is not a valid node URI`, {
      cause,
      advice: "expected a URI such as mc://host:443/",
    });
  }
}
