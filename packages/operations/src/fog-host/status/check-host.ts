import { existsSync, realpathSync } from "node:fs";
import { Code, ConnectError, createClient } from "@connectrpc/connect";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { AdminAPI } from "@mobilecoin-ts/wire/gen/admin_pb";
import { z } from "zod";
import { replaceWildcard } from "../../chain/wildcard-host.ts";
import { checkMetrics } from "../../doctor/check-metrics.ts";
import { Findings } from "../../doctor/findings.ts";
import { VISIBLE_RINGS } from "../../doctor/host-advice.ts";
import type { NetworkCheck } from "../../doctor/network-step.ts";
import { openTransport } from "../../doctor/open-transport.ts";
import type { ServerState } from "../../doctor/server-check.ts";
import { parseSamples, type Sample } from "../../health/samples.ts";
import type { SiteSettings } from "../config/site-settings.ts";
import { type HealthReport, healthReportSchema } from "../health/health-report.ts";
import { sendControl } from "../keys/control.ts";
import type { KeyStatus } from "../keys/key-status.ts";
import { findClocks } from "./check-clocks.ts";
import type { ClockOffset } from "./read-clocks.ts";
import type { SiteStatus } from "./site-status.ts";

export const THIS_HOST = "this host";
const WAIT = "wait, and read the log of fog run if this does not change";

const configSchema = z.object({
  directory: z.string(),
  health: healthReportSchema.optional(),
  oblivious_outputs: z.boolean().optional(),
  reloads: z.array(z.object({ part: z.string(), days: z.number() })).default([]),
  parts: z.array(z.object({ name: z.string(), ready: z.boolean(), detail: z.string().nullable() })),
});

export interface HostResult {
  readonly findings: Findings;
  /** Its samples include the ingest metrics of the other hosts. The `job` label names each sample's host. */
  readonly state: ServerState;
  /** Whether the parts behind the public port are ready. */
  readonly isServing: boolean;
  readonly health?: HealthReport | undefined;
  readonly keyStatus?: KeyStatus | undefined;
  /** The clock of each host that reports it, by name. */
  readonly clocks?: ReadonlyMap<string, ClockOffset>;
  readonly reloads?: SiteStatus["reloads"];
}

/** Checks this directory's `fog run` through its admin port and its ingest part, and returns the findings. */
export async function checkHost(site: SiteSettings, check: NetworkCheck): Promise<HostResult> {
  const findings = new Findings();
  const signal = AbortSignal.any([check.signal, AbortSignal.timeout(check.timeoutMs)]);
  const dialog = { print: () => undefined, confirm: async () => false, signal };
  const [admin, reply] = await Promise.all([
    readAdminPort(findings, site, check),
    sendControl(site.files.control, { name: "status" }, dialog).catch(reasonOf),
  ]);
  if (admin === undefined) return { findings, state: {}, isServing: false };

  const state = checkMetrics({ ...check, findings, about: THIS_HOST }, admin.metrics);
  const keyStatus = typeof reply === "string" ? undefined : reply;
  const { problems = [], hosts = [] } = keyStatus ?? {};
  for (const { message, advice, code } of problems)
    findings.problem(THIS_HOST, message, { code, text: advice });
  if (admin.oblivious_outputs === false)
    findings.warning(
      THIS_HOST,
      VISIBLE_RINGS,
      "to hide them, see Oblivious outputs in docs/operators/sgx.md",
    );

  const waiting = admin.parts.filter(({ ready }) => !ready);
  if (waiting.length === admin.parts.length) {
    const step =
      waiting.find(({ detail }) => detail !== null)?.detail ?? "connecting to the network and the database";
    findings.problem(
      THIS_HOST,
      `fog run is still starting: ${step}`,
      `a first sync can take hours, so ${WAIT}`,
    );
    // The conditions would only repeat that the ledger is behind.
    return { findings, state: {}, isServing: false };
  }
  const isExplained = !findings.isHealthy;
  for (const { name, detail } of waiting) {
    if (name === "ingest" && problems.length > 0) continue;
    if (detail === null && isExplained) continue;
    findings.problem(THIS_HOST, `the ${name} part is not ready${detail === null ? "" : `: ${detail}`}`, WAIT);
  }
  if (typeof reply === "string" && findings.isHealthy)
    findings.problem(
      THIS_HOST,
      `cannot read the ingress keys: ${reply}`,
      `run this command as the user of fog run, or ${WAIT}`,
    );

  const samples = [
    ...labelHost(state.samples ?? [], THIS_HOST),
    ...hosts.flatMap(({ address, metrics = "" }) => labelHost(parseSamples(metrics), address)),
  ];
  const isServing = waiting.every(({ name }) => name === "chain" || name === "ingest");
  return {
    findings,
    state: { ...state, samples },
    isServing,
    health: admin.health,
    keyStatus,
    clocks: findClocks(samples),
    reloads: admin.reloads,
  };
}

export function labelHost(samples: readonly Sample[], job: string): Sample[] {
  return samples.map((sample) => ({ ...sample, labels: { ...sample.labels, job } }));
}

/** Returns the parts and their metrics, or undefined after recording why this directory's `fog run` did not respond. */
async function readAdminPort(findings: Findings, { admin, files }: SiteSettings, check: NetworkCheck) {
  const address = `${replaceWildcard(admin.host)}:${admin.port}`;
  const report = (what: string, advice: string) => void findings.problem(THIS_HOST, what, advice);
  const freePort = `stop any other server on that port or change admin in ${files.config}, and start mobilecoin fog run`;
  using transport = openTransport(check, ServiceUri.fromResponderId("admin", address, false), "gRPC");
  const client = createClient(AdminAPI, transport);
  try {
    const [{ configJson }, { metrics }] = await Promise.all([
      client.getInfo({}),
      client.getPrometheusMetrics({}),
    ]);
    const config = configSchema.safeParse(JSON.parse(configJson)).data;
    if (config !== undefined && isSameDirectory(config.directory, files.directory))
      return { ...config, metrics };
    return report(`the server at ${address} is not this directory's fog run`, freePort);
  } catch (error) {
    if (ConnectError.from(error).code === Code.DeadlineExceeded) {
      return report(
        `fog run is frozen or overloaded: ${address} did not respond within ${check.timeoutMs / 1000} s`,
        "check this machine's memory and disk, and restart fog run",
      );
    }
    if (!reasonOf(error).includes("ECONNREFUSED"))
      return report(`cannot read the admin port ${address}: ${reasonOf(error)}`, freePort);
    return report(
      `fog run is not running: nothing listens on ${address}`,
      "start mobilecoin fog run; if it has exited, its log has the reason",
    );
  }
}

function isSameDirectory(reported: string, own: string): boolean {
  return existsSync(reported) && realpathSync(reported) === realpathSync(own);
}
