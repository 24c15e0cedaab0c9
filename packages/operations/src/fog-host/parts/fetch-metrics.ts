import { createClient } from "@connectrpc/connect";
import { grpcTransport } from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { AdminAPI } from "@mobilecoin-ts/wire/gen/admin_pb";

/** Returns another server's metrics, or undefined if it does not respond in time. */
export async function fetchMetrics(uri: ServiceUri, timeoutMs: number): Promise<string | undefined> {
  using transport = grpcTransport(uri, { timeoutMs });
  // The missing metrics are what reports the failure.
  return (
    await createClient(AdminAPI, transport)
      .getPrometheusMetrics({})
      .catch(() => undefined)
  )?.metrics;
}
