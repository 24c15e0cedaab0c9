import { Code, ConnectError, createClient, createRouterTransport } from "@connectrpc/connect";
import { Health } from "@mobilecoin-ts/wire/gen/health_pb";
import { expect, test } from "vitest";
import { MetricsRegistry } from "../metrics.ts";
import { OpMetrics } from "../op-metrics.ts";
import { serviceMetrics } from "./service-metrics.ts";

test("calls are counted by method and status, under the reference's names", async () => {
  const registry = new MetricsRegistry();
  const codes = [undefined, Code.NotFound, Code.Canceled];
  const transport = createRouterTransport(
    (router) =>
      router.rpc(Health.method.ping, () => {
        const code = codes.shift();
        if (code !== undefined) throw new ConnectError("no", code);
        return {};
      }),
    { router: { interceptors: [serviceMetrics(registry, "fog_view_service")] } },
  );
  const client = createClient(Health, transport);
  for (let i = 0; i < 3; i++) await client.ping({}).catch(() => undefined);

  const text = await registry.text();
  const method = 'method="grpc.health.v1.Health.Ping"';
  expect(text).toContain(`fog_view_service_num_req{${method}} 3`);
  expect(text).toContain(`fog_view_service_num_error{${method}} 2`);
  for (const status of ["0-OK", "5-NOT_FOUND", "1-CANCELLED"])
    expect(text).toContain(`fog_view_service_num_status_code{${method},status_code="${status}"} 1`);
  expect(text).toContain(`fog_view_service_duration_count{${method}} 3`);
});

test("distinguishes the metrics in a group by their op label", async () => {
  const registry = new MetricsRegistry();
  const metrics = new OpMetrics<{ gauge: "height"; counter: "blocks"; duration: "adding" }>(
    registry,
    "fog_ledger",
    "Fog ledger",
    "The height",
  );
  metrics.gauge("height", 7);
  metrics.count("blocks", 2);
  await metrics.time("adding", async () => undefined);
  await expect(metrics.time("adding", () => Promise.reject(new Error("full")))).rejects.toThrow("full");

  const text = await registry.text();
  expect(text).toContain('fog_ledger_gauge{op="height"} 7');
  expect(text).toContain('fog_ledger{op="blocks"} 2');
  expect(text).toContain('fog_ledger_duration_count{op="adding"} 1');
});
