import { X509Certificate } from "node:crypto";
import { Code, ConnectError, type Transport } from "@connectrpc/connect";
import { AccountKey, type FogInfo } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { type FogReportList, ReportResolver, verifyReportChain } from "@mobilecoin-ts/fog";
import { fetchReportList } from "@mobilecoin-ts/fog/client";
import { parseReportSigner, referenceRejection } from "@mobilecoin-ts/fog-report";
import { ServiceUri } from "@mobilecoin-ts/wire";
import type { Advice } from "../health/advice.ts";
import { checkExpiry } from "./check-files.ts";
import { CHECK_DATABASE } from "./check-fog.ts";
import { verifyUnderPolicies } from "./enclave-trust.ts";
import type { Findings } from "./findings.ts";
import type { ServerCheck, ServerState } from "./server-check.ts";

const RENEW: Advice = {
  code: "renewReportChain",
  text: "create a new chain as described in docs/operators/fog-certificates.md#create-report-certificates; the report server reloads it automatically",
};

/** Fetches a report server's reports and validates them as a sender does. */
export async function checkReportServer(
  check: ServerCheck,
  transport: Transport,
  uri: ServiceUri,
): Promise<ServerState> {
  const { findings, about } = check;
  const list = await fetchReports(check, transport);
  const giveUp = (reason: string): ServerState => {
    findings.skip(`the reports of ${about}, because ${reason}`);
    return {};
  };
  if (list === undefined) return giveUp("the server did not return them");
  for (const der of list.chain) findings.addEvidence(about, "reportCertificate", der);
  const chain = findings.trying(about, () => verifyReportChain(list.chain, new Date()), RENEW);
  if (chain === undefined) return giveUp("their certificate chain is invalid");
  checkReferenceRules(findings, about, list.chain);
  for (const der of list.chain)
    findings.trying(about, () => checkExpiry(findings, about, new X509Certificate(der), RENEW), RENEW);

  const fog = expectedFog(check, uri);
  if (fog !== undefined && !equalBytes(fog.authoritySpki, chain.authoritySpki)) {
    findings.problem(
      about,
      "the chain's root is not the Fog authority in the network description, so senders reject its reports",
      {
        code: "checkIdentity",
        text: "start the report server with a chain under the root that your users' addresses were created with",
      },
    );
    return giveUp("another authority signed them");
  }
  const reports = list.reports.filter(({ fogReportId }) => fog === undefined || fogReportId === fog.reportId);
  if (reports.length === 0) {
    findings.problem(
      about,
      `the server has no report${fog === undefined ? "" : ` with the id "${fog.reportId}"`}, so its users cannot be paid`,
      {
        code: "checkIngest",
        text: "a report is published once an ingest server is active: mobilecoin fog-ingest-client activate; if one is active, give the report server the same DATABASE_URL",
      },
    );
  }
  for (const { fogReportId: reportId, evidence } of reports) {
    const user = AccountKey.random().withFog({
      reportUrl: about,
      reportId,
      authoritySpki: chain.authoritySpki,
    });
    const resolve = () => {
      if (evidence === undefined) throw new Error("the report has no evidence");
      return verifyUnderPolicies(check, "fogIngest", evidence, (trust) => {
        const resolver = new ReportResolver(trust);
        resolver.add(about, list);
        return resolver.resolve(user.defaultSubaddress);
      });
    };
    findings.trying(
      about,
      resolve,
      `senders reject the report with the id "${reportId}"; check that the ingest server runs a trusted enclave and can refresh its evidence`,
    );
  }
  return { reportExpiries: new Map(reports.map((report) => [report.fogReportId, report.publicKeyExpiry])) };
}

/**
 * Returns the network's Fog parameters if the URI is its report server or a replica of it. Otherwise records that they
 * cannot be checked.
 */
function expectedFog({ findings, about, network }: ServerCheck, uri: ServiceUri): FogInfo | undefined {
  if (network?.fog === undefined) {
    const reason = network === undefined ? "--network was not passed" : "the network description has none";
    findings.skip(`the Fog authority and report id of ${about}, because ${reason}`);
    return undefined;
  }
  const { address } = new ServiceUri("fogReport", network.fog.reportUrl);
  if (address === uri.address || address === uri.responderId) return network.fog;
  const others = [...(network.reportServers ?? []), ...(network.gateway?.reportServers ?? [])];
  if (others.some((other) => new ServiceUri("fogReport", other).address === uri.address)) {
    findings.skip(`the Fog authority of ${about}, because only its users' addresses identify it`);
    return undefined;
  }
  findings.warning(
    about,
    `the Fog authority and report id were not checked, because the network's report server is ${address}`,
    `if this server is one of its replicas, add ?responder-id=${address} to the URI`,
  );
  return undefined;
}

/** Returns the reports, or undefined after recording a database failure. Throws any other failure. */
async function fetchReports(
  { findings, about, timeoutMs, protocol = "gRPC" }: ServerCheck,
  transport: Transport,
): Promise<FogReportList | undefined> {
  try {
    return await fetchReportList(transport);
  } catch (error) {
    const { code, rawMessage } = ConnectError.from(error);
    // Only over gRPC has a health check shown that the server is running.
    if (code === Code.DeadlineExceeded && protocol === "gRPC") {
      const what = `the server is running but returned no reports within ${timeoutMs / 1000} s, so its recovery database is probably not responding`;
      findings.problem(about, what, CHECK_DATABASE);
    } else if (/database/i.test(rawMessage)) {
      findings.problem(
        about,
        "the server cannot read the reports from the recovery database",
        CHECK_DATABASE,
      );
    } else throw error;
    return undefined;
  }
}

/** Checks a report server's certificate chain and key before it starts. */
export function checkSigningFiles(findings: Findings, chainFile: string, keyFile: string): void {
  const about = "--signing-chain";
  const parse = () => parseReportSigner(readTextFile(chainFile), readTextFile(keyFile), new Date());
  const signer = findings.trying(about, parse, RENEW);
  if (signer !== undefined) checkReferenceRules(findings, about, signer.chain);
}

function checkReferenceRules(findings: Findings, about: string, chain: readonly Uint8Array[]): void {
  const reason = referenceRejection(chain, new Date());
  if (reason === undefined) return;
  const what = `wallets built on the reference implementation reject the certificate chain and cannot pay your users: ${reason}`;
  findings.warning(about, what, RENEW);
}
