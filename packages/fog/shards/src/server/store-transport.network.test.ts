import { Code, createClient } from "@connectrpc/connect";
import { healthRoutes, startServer } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { Health, HealthCheckResponse_ServingStatus as Status } from "@mobilecoin-ts/wire/gen/health_pb";
import { expect, test } from "vitest";
import { storeTransport } from "./store-transport.ts";

test("reaches a restarted store immediately after a failed connection attempt", async () => {
  const start = (listen: ServiceUri) => startServer({ listen, routes: (router) => healthRoutes(router) });
  const stopped = await start(new ServiceUri("fogViewStore", "insecure-fog-view-store://127.0.0.1:0/"));
  await stopped.close();
  using transport = storeTransport(stopped.uri, {});
  const health = createClient(Health, transport);
  await expect(health.check({})).rejects.toMatchObject({ code: Code.Unavailable });
  await using _restarted = await start(stopped.uri);
  expect(await health.check({})).toMatchObject({ status: Status.SERVING });
});
