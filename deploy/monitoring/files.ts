import { toYaml } from "../yaml.ts";
import { alertRules, alertsPage } from "./alerts.ts";
import { grafanaDashboard } from "./dashboard.ts";
import { DASHBOARDS } from "./dashboards.ts";
import { scrapeConfig } from "./scrape-config.ts";

const FOLDER = "deploy/monitoring";

/** Returns the Prometheus and Grafana files and the alert runbook, keyed by their paths in the repository. */
export function monitoringFiles(): ReadonlyMap<string, string> {
  return new Map([
    [`${FOLDER}/prometheus.yaml`, toYaml(scrapeConfig())],
    [`${FOLDER}/alerts.yaml`, toYaml(alertRules())],
    ...DASHBOARDS.map(
      (dashboard) =>
        [
          `${FOLDER}/grafana/${dashboard.name}.json`,
          `${JSON.stringify(grafanaDashboard(dashboard), undefined, 2)}\n`,
        ] as const,
    ),
    ["docs/operators/alerts.md", alertsPage()],
  ]);
}
