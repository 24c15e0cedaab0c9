/** A Prometheus scrape job for one kind of server. */
export interface ScrapeJob {
  readonly job: string;
  /** The localhost ports to scrape. */
  readonly ports: readonly number[];
  /** The metrics path. Defaults to `/metrics`. */
  readonly path?: string;
}

/** Returns the scrape jobs for the devnet servers whose metrics are served by the gateway on `port`. */
export function doorJobs(port: number): ScrapeJob[] {
  return ["fog-ingest", "fog-view", "fog-ledger", "fog-report", "explorer"].map((job) => ({
    job,
    ports: [port],
    path: `/metrics/${job}`,
  }));
}

const DEFAULT_JOBS: readonly ScrapeJob[] = [
  { job: "consensus", ports: [3400, 3401, 3402] },
  ...doorJobs(3100),
  { job: "wallet-service", ports: [9090] },
];

export interface ScrapeOptions {
  readonly jobs?: readonly ScrapeJob[];
  /** The path of the alerting rules file. Defaults to `alerts.yaml`. */
  readonly rules?: string;
  readonly intervalSeconds?: number;
}

/**
 * Returns the Prometheus configuration for a devnet. It uses the devnet's default ports unless `options.jobs` is set.
 */
export function scrapeConfig(options: ScrapeOptions = {}): object {
  const { jobs = DEFAULT_JOBS, rules = "alerts.yaml", intervalSeconds = 15 } = options;
  const interval = `${intervalSeconds}s`;
  return {
    global: { scrape_interval: interval, scrape_timeout: interval, evaluation_interval: interval },
    rule_files: [rules],
    scrape_configs: jobs.map(({ job, ports, path }) => ({
      job_name: job,
      ...(path === undefined ? {} : { metrics_path: path }),
      static_configs: [{ targets: ports.map((port) => `localhost:${port}`), labels: { network: "local" } }],
    })),
  };
}
