import type { NetworkEnclave } from "@mobilecoin-ts/sdk";
import { tableLines } from "../../terminal/terminal.ts";

/** A transport to a service. `gateway` is HTTP through the gateway in the network description. */
export type Protocol = "HTTP" | "gRPC" | "gateway";

/** The result of verifying evidence under one trust policy. `absent` means that the description has no such policy. */
export interface Verdict {
  readonly result: "accepted" | "rejected" | "absent";
  readonly reason?: string;
}

/** The contents of an enclave's evidence. They are proven only if a policy accepted it, and missing if it is malformed. */
export interface EnclaveClaims {
  readonly mrEnclave?: string;
  readonly mrSigner?: string;
  readonly productId?: number;
  readonly securityVersion?: number;
  readonly tcbStatus?: string;
  readonly advisories?: readonly string[];
}

interface ObservedEnclave extends EnclaveClaims {
  readonly about: string;
  readonly enclave: NetworkEnclave;
  readonly trust: Verdict;
  readonly signerTrust: Verdict;
}

interface ObservedServer {
  readonly about: string;
  readonly transports: readonly { readonly protocol: Protocol; readonly ok: boolean }[];
  readonly blockCount: bigint | undefined;
  readonly blockVersion: number | undefined;
  readonly minimumFees: Readonly<Record<string, bigint>> | undefined;
  readonly reportExpiries: Readonly<Record<string, bigint>> | undefined;
}

/** The facts that doctor learned about a network. The field names are those of the JSON report. */
export interface Observations {
  readonly servers: ObservedServer[];
  readonly enclaves: ObservedEnclave[];
  /** `verifiedBlock` is the index of the block that matched the quorum's header, or null if none did. */
  readonly archives: { readonly about: string; readonly verifiedBlock: bigint | null }[];
  quorum?: {
    readonly blockIndex: bigint;
    readonly blockId: string;
    readonly threshold: number;
    readonly nodeCount: number;
    readonly agreeing: readonly string[];
  };
  account?: { readonly blockCount: bigint };
}

/** Returns the observations as sections of text, each preceded by an empty line. */
export function formatObservations({ servers, enclaves, archives, quorum, account }: Observations): string[] {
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
