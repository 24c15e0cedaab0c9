import { EXPIRY_METRIC, FREE_DISK_SHARE, MAP_USAGE } from "../../health/faults.ts";
import type { Sample } from "../../health/samples.ts";
import type { SiteStatus } from "./site-status.ts";

const EXPIRY_NAMES: Readonly<Record<string, string>> = {
  report_chain: "the report certificate",
  tls_server: "the TLS certificate",
  [EXPIRY_METRIC.collateralKind]: "the attestation collateral (renewed automatically)",
};

/** Returns the earliest expiry of each certificate, starting with the next one. */
export function listExpiries(samples: readonly Sample[]): SiteStatus["expiries"] {
  const all = samples
    .filter(({ name, value }) => name === EXPIRY_METRIC.name && Number.isFinite(value))
    .sort((a, b) => a.value - b.value)
    .map(({ labels: { kind = "", source }, value }) => ({
      name: EXPIRY_NAMES[kind] ?? `the certificate in ${source}`,
      expiresAt: new Date(value * 1000).toISOString(),
    }));
  return all.filter((expiry) => all.find(({ name }) => name === expiry.name) === expiry);
}

/** Returns the usage of the maps and the disk, starting with the fullest. */
export function listUsage(samples: readonly Sample[]): SiteStatus["usage"] {
  const usage = [];
  for (const [map, query] of Object.entries(MAP_USAGE)) {
    const [point] = query.evaluate(samples);
    if (point === undefined) continue;
    usage.push({ name: `${map} map`, usedShare: point.value });
  }
  const free = FREE_DISK_SHARE.evaluate(samples).map(({ value }) => value);
  if (free.length > 0) usage.push({ name: "disk", usedShare: 1 - Math.min(...free) });
  return usage.sort((a, b) => b.usedShare - a.usedShare);
}
