/** The advice for a host of `fog run`, which has none of the separate servers' options and procedures. */

import type { AdviceCode } from "../health/advice.ts";
import type { CodedFinding } from "./findings.ts";

export const RESIZE_MAPS =
  "fog run enlarges a map automatically if it fits, so add memory or sign a larger manifest, and restart one host at a time; see docs/operators/fog-sizing.md";
export const VISIBLE_RINGS =
  "the ledger manifest has no oblivious outputs, so this host sees the ring members that wallets request";

const HOST_ADVICE: Readonly<Record<AdviceCode, string | undefined>> = {
  resizeMaps: RESIZE_MAPS,
  renewReportChain: "run mobilecoin fog renew on one host, with the root key",
  copyKey:
    "start a host that has the key, which is then copied automatically; if there is none, run mobilecoin fog restore",
  checkIngest:
    "run mobilecoin fog status on each host, and check that they all have the same database in fog.toml",
  publishKey:
    "check that every host is running and has the same database in fog.toml; if the database was restored or the key is lost, run mobilecoin fog restore",
  matchNetwork: "check that every host has the same network and database in fog.toml",
  checkDatabase:
    "check the database in fog.toml by passing its URL to mobilecoin doctor; Fog reconnects automatically",
  checkRescan: "ingest scans them again automatically; complete Resume Fog in docs/operators/fog-recovery.md",
  checkBlockSource:
    "check that the host can reach the network's nodes and archives, and wait if the log of fog run shows a long sync",
  checkIdentity:
    "check that the public URL leads to this Fog, and that every host was restarted after the last change to fog.toml",
  checkRoute:
    "check that the public URL leads to listen in fog.toml, and that any proxy or load balancer is running",
  matchTlsName: "install a TLS certificate for the name in the public URL",
  investigate: "run mobilecoin fog status on each host, and read the log of fog run",
  // Only a host reports this code, so its text already applies.
  restoreKey: undefined,
};

/** The fixes that can lead a host's operator to run `fog restore`. */
export const RESTORE_CODES: readonly AdviceCode[] = ["copyKey", "publishKey", "restoreKey"];

/** Returns a finding with advice that the operator of `fog run` can follow. */
export function adviseHost(finding: CodedFinding): CodedFinding {
  if (finding.code === undefined) return finding;
  return { ...finding, advice: HOST_ADVICE[finding.code] ?? finding.advice };
}
