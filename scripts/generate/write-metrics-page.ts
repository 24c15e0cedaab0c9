/** Writes the reference of the servers' metrics. */
import { writeFileSync } from "node:fs";
import { buildMetricsPage, METRICS_PAGE } from "./metrics-page.ts";

writeFileSync(METRICS_PAGE, buildMetricsPage());
