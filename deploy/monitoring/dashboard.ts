/** A time series panel. */
export interface Panel {
  readonly title: string;
  readonly description?: string;
  /** The Grafana unit id, such as `s`, `bytes` or `reqps`. */
  readonly unit: string;
  /** The PromQL queries, keyed by legend label. */
  readonly queries: Readonly<Record<string, string>>;
  /** True if the panel is expected to be empty while nothing is failing. */
  readonly isQuietWhenWell?: boolean;
}

export interface Dashboard {
  /** The file name, without its extension. */
  readonly name: string;
  readonly title: string;
  readonly rows: readonly { readonly title: string; readonly panels: readonly Panel[] }[];
}

/** Restricts a metric selector to the network selected in the dashboard. */
export function inSelectedNetwork(selector: string): string {
  return selector.endsWith("}") ? selector.replace(/\}$/, ",$network}") : `${selector}{$network}`;
}

/** Returns a query for a counter's per-second rate. */
export function perSecond(counter: string, labels?: string): string {
  return `rate(${counter}{${labels === undefined ? "" : `${labels},`}$network}[$__rate_interval])`;
}

/** Returns a query for the `part` quantile (0 to 1) of a histogram, grouped by `labels`. */
export function quantile(part: number, histogram: string, ...labels: readonly string[]): string {
  return `histogram_quantile(${part}, sum by (${["le", ...labels].join(", ")}) (${perSecond(`${histogram}_bucket`)}))`;
}

/** Restricts a query to the networks that match the regular expression `networks`. */
function restrictToNetworks(query: string, networks: string): string {
  return query.replaceAll(/(?<=[{,])\$network\}/g, () => `network=~"${networks}"}`);
}

/**
 * Returns a dashboard's queries with Grafana's variables substituted, so that they can be sent directly to Prometheus.
 */
export function queriesOf({ title, rows }: Dashboard, interval: string) {
  return rows
    .flatMap(({ panels }) => panels)
    .flatMap((panel) =>
      Object.values(panel.queries).map((query) => ({
        title: `${title}, ${panel.title}`,
        query: restrictToNetworks(query, ".*").replaceAll("$__rate_interval", interval),
        isQuietWhenWell: panel.isQuietWhenWell === true,
      })),
    );
}

const WIDTH = 8;
const HEIGHT = 7;
const COLUMNS = 24 / WIDTH;

/** Returns a dashboard in Grafana's import format. */
export function grafanaDashboard({ name, title, rows }: Dashboard): object {
  const panels: object[] = [];
  let y = 0;
  for (const row of rows) {
    panels.push({ id: panels.length + 1, type: "row", title: row.title, gridPos: { x: 0, y, w: 24, h: 1 } });
    y += 1;
    for (const [i, panel] of row.panels.entries()) {
      const [x, line] = [(i % COLUMNS) * WIDTH, Math.floor(i / COLUMNS)];
      const gridPos = { x, y: y + line * HEIGHT, w: WIDTH, h: HEIGHT };
      panels.push({ id: panels.length + 1, ...timeSeries(panel), gridPos });
    }
    y += Math.ceil(row.panels.length / COLUMNS) * HEIGHT;
  }
  return {
    uid: `mobilecoin-${name}`,
    title,
    tags: ["mobilecoin"],
    schemaVersion: 39,
    editable: true,
    refresh: "30s",
    time: { from: "now-3h", to: "now" },
    templating: {
      list: [
        { name: "datasource", label: "Prometheus", type: "datasource", query: "prometheus" },
        {
          name: "network",
          label: "Network",
          type: "query",
          datasource: DATASOURCE,
          query: { query: "label_values(up, network)", refId: "network" },
          refresh: 2,
          includeAll: true,
          // Also match servers that have no `network` label.
          allValue: ".*",
          current: { text: "All", value: "$__all" },
        },
      ],
    },
    panels,
  };
}

const DATASOURCE = { type: "prometheus", uid: "$datasource" };

function timeSeries({ title, description, unit, queries }: Panel): object {
  return {
    type: "timeseries",
    title,
    ...(description === undefined ? {} : { description }),
    datasource: DATASOURCE,
    fieldConfig: { defaults: { unit, min: 0 }, overrides: [] },
    options: {
      legend: { displayMode: "list", placement: "bottom" },
      tooltip: { mode: "multi", sort: "desc" },
    },
    targets: Object.entries(queries).map(([legendFormat, query], i) => ({
      refId: String.fromCharCode("A".charCodeAt(0) + i),
      datasource: DATASOURCE,
      expr: restrictToNetworks(query, "$network"),
      legendFormat,
    })),
  };
}
