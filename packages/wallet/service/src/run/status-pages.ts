import type { MetricsRegistry } from "@mobilecoin-ts/service";
import { httpApp, nodeListener, sendText } from "@mobilecoin-ts/service/http";
import type { Pages } from "../pages/guarded-routes.ts";

/** Returns the routes for monitoring, which need no API key. */
export function statusPages(metrics: MetricsRegistry): Pages {
  const app = httpApp().get("/metrics", async (c) => sendText(c, 200, await metrics.text()));
  const listener = nodeListener(app);
  return { "GET /metrics": listener };
}
