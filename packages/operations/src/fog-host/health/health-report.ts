/** A host's report about itself. The supervisor serves it on the admin port, and the ingest part relays it to the other hosts. */
import { createClient } from "@connectrpc/connect";
import { grpcTransport } from "@mobilecoin-ts/service/client";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { AdminAPI } from "@mobilecoin-ts/wire/gen/admin_pb";
import { z } from "zod";

const METRIC = "fog_host_in_service";
const SAMPLE = new RegExp(`^${METRIC}\\{impairment="(\\w+)"\\} ([01])$`, "m");
const ADMIN_TIMEOUT_MS = 2_000;

export const healthReportSchema = z.object({
  impairment: z.enum(["none", "database", "chain", "wrongChain"]),
  /** Whether the host passes its health check. */
  serving: z.boolean(),
});

export type HealthReport = z.infer<typeof healthReportSchema>;
export type Impairment = HealthReport["impairment"];

/** Returns whether a host has loaded and is unimpaired. */
export function isFit({ impairment, serving }: HealthReport): boolean {
  return serving && impairment === "none";
}

/** Returns the supervisor's report as a metric. It must not be cached, because `HostHealth` relies on the order of events. */
export async function fetchOwnReport(adminAddress: string): Promise<string> {
  const uri = ServiceUri.fromResponderId("admin", adminAddress, false);
  using transport = grpcTransport(uri, { timeoutMs: ADMIN_TIMEOUT_MS });
  try {
    const { configJson } = await createClient(AdminAPI, transport).getInfo({});
    return formatReport(z.object({ health: healthReportSchema }).parse(JSON.parse(configJson)).health);
  } catch {
    // Without a report, the other hosts do not rely on this one.
    return "";
  }
}

export function formatReport({ impairment, serving }: HealthReport): string {
  return `# HELP ${METRIC} 1 if the host passes its health check. Its label has the value none, database, chain or wrongChain.
# TYPE ${METRIC} gauge
${METRIC}{impairment="${impairment}"} ${Number(serving)}
`;
}

/** Returns the report in a private port's metrics, or undefined if the host is silent or has no report. */
export function parseReport(metrics = ""): HealthReport | undefined {
  const [, impairment, value] = SAMPLE.exec(metrics) ?? [];
  return healthReportSchema.safeParse({ impairment, serving: value === "1" }).data;
}
