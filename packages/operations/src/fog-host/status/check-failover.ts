import type { Findings } from "../../doctor/findings.ts";
import { ACTIVE_HOLDERS, HOLDER_COUNTS, READY_BACKUPS } from "../../health/ingest-backups.ts";
import type { Query } from "../../health/query.ts";
import { isFit } from "../health/health-report.ts";
import { type HostResult, THIS_HOST } from "./check-host.ts";
import { listReports } from "./check-impairments.ts";
import type { Answer } from "./site-status.ts";

const NOT_COVERED = "this does not cover losing the database or the load balancer, even if it runs on a host";
/** The playbook's fog_wait looks for the words after the semicolon. */
const STRANDED =
  "one host cannot copy a key of the previous release; failover works again once that key is finished";

/** Returns whether every ingress key has a backup on another host. Records unscanned keys, and missing hosts that are needed. */
export function checkFailover(findings: Findings, host: HostResult, isTrial: boolean): Answer {
  const {
    keyStatus,
    state: { samples = [] },
  } = host;
  if (keyStatus === undefined) return { ok: null, detail: "ingest on this host does not respond" };
  const select = (query: Query, key: string) =>
    query.evaluate(samples).filter(({ labels }) => labels.ingress_key === key);
  const listHosts = (query: Query, key: string) =>
    select(query, key).flatMap(({ labels }) => labels.job ?? []);
  const unfit = listReports(host).flatMap((report) => (isFit(report) ? [] : report.name));
  if (!host.isServing) unfit.push(THIS_HOST);
  const keys = keyStatus.keys.map(({ key, isStranded }) => ({
    key,
    isStranded,
    isHeld: select(HOLDER_COUNTS, key).some(({ value }) => value > 0),
    scanning: listHosts(ACTIVE_HOLDERS, key),
    backups: listHosts(READY_BACKUPS, key).filter((name) => !unfit.includes(name)),
  }));
  for (const { key, isHeld, scanning } of keys) {
    // The ingest part reports a key that no host has.
    if (!isHeld || scanning.length > 0) continue;
    findings.problem(
      `ingress key ${key.slice(0, 8)}`,
      "no reachable host is scanning with this key, so users may not see new payments",
      "resolve any other problems, and wait for a host to take over automatically",
    );
  }

  if (isTrial)
    return { ok: false, detail: "a trial has one host; mobilecoin fog join needs a Fog on PostgreSQL" };
  if (keyStatus.hosts.length === 0)
    return { ok: false, detail: "this is the only host; add another with mobilecoin fog join" };
  if (keys.length === 0) return { ok: false, detail: "there is no ingress key" };
  const missing = keyStatus.hosts.filter(({ metrics }) => metrics === undefined);
  const hasSpare = ({ scanning, backups }: (typeof keys)[number]) =>
    backups.length >= (scanning.every((name) => unfit.includes(name)) ? 2 : 1);
  if (keys.every((key) => key.scanning.length > 0 && hasSpare(key))) {
    const plans = keys.map(
      ({ scanning, backups }) => `${backups.join(" or ")} can take over from ${scanning.join(" and ")}`,
    );
    const absences = missing.map(({ address }) => `${address} is offline`);
    return { ok: true, detail: [...new Set(plans), ...absences, NOT_COVERED].join("; ") };
  }

  const areHostsReady = missing.length === 0 && unfit.length === 0;
  if (areHostsReady && keys.every((key) => key.scanning.length > 0 && (key.isStranded || hasSpare(key))))
    return { ok: false, detail: STRANDED };

  for (const { address, isRunning } of missing) {
    findings.problem(
      address,
      isRunning
        ? "the host does not respond on its private port"
        : "the host is not running, or is still starting",
      "start fog run there and check that this host can reach it, or replace it with mobilecoin fog join; if its address is gone, run mobilecoin fog remove-host",
    );
  }
  // During an enclave upgrade, the previous release's servers hold the old key.
  if (missing.length === 0 && keyStatus.problems.length === 0 && keys.some(({ isHeld }) => !isHeld))
    return { ok: null, detail: "the servers that hold an ingress key do not report their state" };
  return {
    ok: false,
    detail: "fewer than two hosts are ready; run mobilecoin fog status on each host",
  };
}
