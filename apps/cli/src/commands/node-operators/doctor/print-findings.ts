import type {
  Finding,
  Findings,
  Observations,
  ObservedEnclave,
  ObservedServer,
} from "@mobilecoin-ts/operations/doctor";
import { formatFinding } from "../../../terminal/format-finding.ts";
import { printJson, printLine, type Terminal, tableLines } from "../../../terminal/terminal.ts";

/** Prints doctor's report as text or as JSON. */
export function printFindings(terminal: Terminal, findings: Findings, asJson: boolean): void {
  const report = findings.toReport();
  if (asJson) {
    printJson(terminal, report);
    return;
  }
  const print = (line: string) => printLine(terminal, line);
  for (const finding of report.findings) print(formatFinding(finding));
  const count = (kind: Finding["kind"]) => report.findings.filter((finding) => finding.kind === kind).length;
  const describe = (kind: Finding["kind"]) => `${count(kind)} ${kind}${count(kind) === 1 ? "" : "s"}`;
  const result = findings.isHealthy ? "No problem found" : `${describe("problem")} found`;
  const warnings = count("warning") === 0 ? "" : `, ${describe("warning")}`;
  const summary = report.interrupted ? `Interrupted with ${describe("problem")} so far` : result;
  print(`${summary}${warnings}. Checked: ${report.checked.join("; ") || "nothing"}.`);
  for (const item of report.skipped) print(`Not checked: ${item}.`);
  for (const line of formatObservations(report)) print(line);
}

/** Returns the observations as sections of text, each preceded by an empty line. */
function formatObservations({ servers, enclaves, archives, quorum, account }: Observations): string[] {
  const section = (title: string, lines: readonly string[]) =>
    lines.length === 0 ? [] : ["", title, ...lines.map((line) => `  ${line}`)];
  const archiveRows = archives.map(({ about, verifiedBlock }) => [
    about,
    verifiedBlock === null ? "not verified" : `block ${verifiedBlock} matches the quorum`,
  ]);
  const agreement =
    quorum &&
    `${quorum.agreeing.length} of ${quorum.nodeCount} nodes agree on block ${quorum.blockIndex} (${quorum.threshold} required): ${quorum.blockId}`;
  return [
    ...section("Servers", tableLines(servers.map(formatServer))),
    ...section("Enclaves", formatEnclaves(enclaves)),
    ...section("Quorum", agreement ? [agreement] : []),
    ...section("Archives", tableLines(archiveRows)),
    ...section("Throwaway account", account ? [`synced through Fog to height ${account.blockCount}`] : []),
  ];
}

function formatServer(server: ObservedServer): string[] {
  const { about, transports, blockCount, blockVersion, minimumFees = {}, reportExpiries = {} } = server;
  const details = [
    ...(blockCount === undefined ? [] : [`height ${blockCount}`]),
    ...(blockVersion === undefined ? [] : [`block version ${blockVersion}`]),
    ...Object.entries(minimumFees).map(([tokenId, fee]) => `fee ${fee} (token ${tokenId})`),
    ...Object.values(reportExpiries).map((expiry) => `report expires at block ${expiry}`),
  ];
  const results = transports.map(({ protocol, ok }) => `${protocol} ${ok ? "ok" : "failed"}`);
  return [about, results.join(", "), details.join(", ")];
}

/** Lists each distinct enclave once, with the servers that run it. */
function formatEnclaves(enclaves: readonly ObservedEnclave[]): string[] {
  const groups = Map.groupBy(enclaves, ({ about: _, ...rest }) => JSON.stringify(rest));
  return [...groups.values()].flatMap((group) => {
    const { enclave, trust, signerTrust, ...claims } = group[0]!;
    const rows = [
      ["MRENCLAVE", claims.mrEnclave],
      ["MRSIGNER", claims.mrSigner],
      ["product id", claims.productId],
      ["security version", claims.securityVersion],
      ["TCB status", claims.tcbStatus],
      ["advisories", claims.advisories && (claims.advisories.join(", ") || "none")],
      ["pinned policy", trust.result],
      ["signer policy", signerTrust.result],
    ].map((row) => row.map((cell) => String(cell ?? "unknown")));
    const servers = group.map(({ about }) => about).join(", ");
    return [`${enclave} at ${servers}`, ...tableLines(rows).map((line) => `  ${line}`)];
  });
}
