/** Compares the chart with a released one from the Git history. */
import { deepEqual } from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { type DisposableTempDir, mkdtempDisposableSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parse } from "yaml";
import { z } from "zod";
import { CHART, renderChart } from "../../deploy/chart.ts";
import { ROOT } from "../deployment/paths.ts";

/** Release 0.6, the last one without store replicas. */
const RELEASE = "4d6ec948";
/** The additions with which release 0.7 lets Prometheus scrape the sidecars. They do not depend on any value. */
const SIDECAR_METRICS = /^(admin-800[234]|MC_\w+_ADMIN_LISTEN_URI)$/;
const WALLET_SERVICE = "StatefulSet/wallet-service";
const named = z.object({ name: z.string() });
const manifest = z.object({ kind: z.string(), metadata: named });

/** Returns a temporary directory with the chart of a commit. */
export function extractChart(commit: string): DisposableTempDir {
  const directory = mkdtempDisposableSync(join(tmpdir(), "helm-chart-"));
  const input = execFileSync("git", ["archive", `${commit}:deploy/helm`], { cwd: ROOT });
  execFileSync("tar", ["--extract", "--directory", directory.path], { input });
  return directory;
}

/** Throws unless the defaults, the released example and custom Fog values render what the release rendered. */
export function checkSameWorkloads(example: string): void {
  using released = extractChart(RELEASE);
  const read = (file: string): object => parse(readFileSync(join(released.path, file), "utf8"));
  const fog = { shards: ["0-10", "10-20", "20-30"], view: { routers: 3 }, ingest: { replicas: 3 } };
  for (const values of [{}, read("values.yaml"), read(`examples/${example}.yaml`), { fog }]) {
    const pinned = { ...values, image: "registry.example.com/mobilecoin-ts:pinned" };
    // Release 0.7 also changed the path of the wallet service's readiness probe.
    const { [WALLET_SERVICE]: wallet, ...before } = renderWorkloads(released.path, pinned);
    if (wallet !== undefined)
      before[WALLET_SERVICE] = JSON.parse(JSON.stringify(wallet).replace('"/ready"', '"/active"'));
    deepEqual(renderWorkloads(CHART, pinned), before);
  }
}

/** Returns the objects by `Kind/name`, without network policies and the sidecars' metrics. */
function renderWorkloads(chart: string, values: object): Record<string, unknown> {
  const workloads: Record<string, unknown> = {};
  for (const object of [...renderChart(undefined, values, chart).values()].flat()) {
    const { kind, metadata } = manifest.parse(object);
    if (kind === "NetworkPolicy" || metadata.name.endsWith("-metrics")) continue;
    workloads[`${kind}/${metadata.name}`] = JSON.parse(JSON.stringify(object), omitSidecarMetrics);
  }
  return workloads;
}

function omitSidecarMetrics(key: string, value: unknown): unknown {
  if ((key !== "env" && key !== "ports") || !Array.isArray(value)) return value;
  const kept = value.filter((item) => !SIDECAR_METRICS.test(named.safeParse(item).data?.name ?? ""));
  return kept.length === 0 ? undefined : kept;
}
