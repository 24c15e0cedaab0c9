import type { CodedFinding, Findings } from "../../doctor/findings.ts";
import { RESTORE_CODES } from "../../doctor/host-advice.ts";
import { KEY_HELD_METRIC } from "../../health/ingest-backups.ts";
import { type HealthReport, parseReport } from "../health/health-report.ts";
import { type HostResult, THIS_HOST } from "./check-host.ts";
import type { Answer } from "./site-status.ts";

const IMPAIRMENTS = {
  database: {
    what: "cannot use the database",
    advice:
      "check its connection to PostgreSQL, and the database URL and password in its fog.toml; restart it only if you change that file",
  },
  chain: {
    what: "cannot follow the chain",
    advice:
      "check its disk, its connections to the network's nodes and archives, and that those nodes are advancing",
  },
  wrongChain: {
    what: "is on a different chain than its nodes or the database",
    advice: "check the network and the database in its fog.toml, and read the log of fog run",
  },
} as const;

interface NamedReport extends HealthReport {
  readonly name: string;
}

interface ImpairedHost extends NamedReport {
  readonly impairment: keyof typeof IMPAIRMENTS;
  /** Whether its ingest enclave has a key, without which it cannot repeat the last report. */
  readonly holdsKey: boolean;
}

/** Returns the reports of this host, and of the others that sent one over their private ports. */
export function listReports({ health, keyStatus }: HostResult): NamedReport[] {
  const others = (keyStatus?.hosts ?? []).flatMap(({ address, metrics }) => {
    const report = parseReport(metrics);
    return report === undefined ? [] : { ...report, name: address };
  });
  return health === undefined ? others : [{ ...health, name: THIS_HOST }, ...others];
}

/** Records a problem for each impaired host, even if it passes its health check, and returns those hosts. */
export function checkImpairments(findings: Findings, host: HostResult): ImpairedHost[] {
  const holders = (host.state.samples ?? [])
    .filter(({ name, value }) => name === KEY_HELD_METRIC && value === 1)
    .map(({ labels }) => labels.job);
  const impaired = listReports(host).flatMap(({ name, impairment, serving }) =>
    impairment === "none" ? [] : { name, impairment, serving, holdsKey: holders.includes(name) },
  );
  for (const { name, impairment, serving } of impaired) {
    const { what, advice } = IMPAIRMENTS[impairment];
    const effect = serving
      ? "it passes /health until another host has been seen working for 20 seconds"
      : "it fails /health";
    findings.problem(name, `the host is impaired, because it ${what}; ${effect}`, advice);
  }
  return impaired;
}

/** Returns an answer that accounts for impaired hosts, because a request to the public URL reaches only one host. */
function qualifyAnswer(answer: Answer, impaired: readonly ImpairedHost[]): Answer {
  const host = impaired.find(({ serving }) => serving) ?? impaired.find(({ name }) => name === THIS_HOST);
  if (answer.ok !== true || host === undefined) return answer;
  const cause = `${host.name} ${IMPAIRMENTS[host.impairment].what}`;
  return host.serving
    ? { ok: false, detail: `${cause}, and still receives users` }
    : { ok: null, detail: `${cause}; run mobilecoin fog status on another host` };
}

/** Returns whether users can be paid. Neither the chain nor the database is needed for the report that a request has verified. */
export function qualifyPayments(answer: Answer, impaired: readonly ImpairedHost[]): Answer {
  const qualified = qualifyAnswer(
    answer,
    impaired.filter(
      ({ impairment, serving, holdsKey }) =>
        impairment === "wrongChain" || (impairment === "database" && !(serving && holdsKey)),
    ),
  );
  const cutOff = listCutOff(impaired);
  if (qualified.ok !== true || cutOff.length === 0) return qualified;
  const limit = `without the database, ${cutOff.join(" and ")} can only repeat the last report`;
  return { ok: true, detail: `${qualified.detail}; ${limit}` };
}

/**
 * Returns whether users can sync, and what they still see if a host serves them without the database.
 *
 * @param hasSynced Whether a new account could sync, even if not to the latest block.
 */
export function qualifySync(answer: Answer, hasSynced: boolean, impaired: readonly ImpairedHost[]): Answer {
  const cutOff = listCutOff(impaired);
  if (!hasSynced || cutOff.length === 0) return qualifyAnswer(answer, impaired);
  return {
    ok: false,
    detail: `users still see their balances, but no new payments on ${cutOff.join(" and ")}, which cannot use the database; ${answer.detail}`,
  };
}

/** Returns the names of the hosts that receive users, but cannot use the database. */
function listCutOff(impaired: readonly ImpairedHost[]): string[] {
  return impaired
    .filter(({ impairment, serving }) => impairment === "database" && serving)
    .map(({ name }) => name);
}

/** Returns a finding without any advice to restore if a host is impaired, because that host may still have the key. */
export function postponeRestore(finding: CodedFinding, impaired: readonly ImpairedHost[]): CodedFinding {
  if (impaired.length === 0 || !RESTORE_CODES.some((code) => code === finding.code)) return finding;
  const names = impaired.map(({ name }) => name).join(" and ");
  return { ...finding, advice: `repair ${names} first, and repeat this command` };
}
