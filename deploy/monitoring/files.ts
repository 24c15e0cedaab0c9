import { toYaml } from "../yaml.ts";
import { alertRules } from "./alerts.ts";
import { grafanaDashboard } from "./dashboard.ts";
import { DASHBOARDS } from "./dashboards.ts";
import { scrapeConfig } from "./scrape-config.ts";

const DIRECTORY = "deploy/monitoring";

/** Returns the Prometheus and Grafana files, keyed by their paths in the repository. */
export function monitoringFiles(): ReadonlyMap<string, string> {
  return new Map([
    [`${DIRECTORY}/prometheus.yaml`, toYaml(scrapeConfig())],
    [`${DIRECTORY}/alerts.yaml`, toYaml(alertRules())],
    ...DASHBOARDS.map(
      (dashboard) =>
        [
          `${DIRECTORY}/grafana/${dashboard.name}.json`,
          `${JSON.stringify(grafanaDashboard(dashboard), undefined, 2)}\n`,
        ] as const,
    ),
  ]);
}
