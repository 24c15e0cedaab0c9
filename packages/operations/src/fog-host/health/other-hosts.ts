import type { HostRegistry } from "../keys/host-registry.ts";
import { fetchHostMetrics } from "../ports/private-port.ts";
import { type HealthReport, isFit, parseReport } from "./health-report.ts";

/** The other registered hosts, and their reports. */
export class OtherHosts {
  readonly #registry: HostRegistry;
  readonly #ownAddress: string;
  #addresses: readonly string[] | undefined;

  constructor(registry: HostRegistry, ownAddress: string) {
    this.#registry = registry;
    this.#ownAddress = ownAddress;
  }

  get addresses(): readonly string[] {
    return this.#addresses ?? [];
  }

  /** Whether this host is known to be the only registered one. */
  get isAlone(): boolean {
    return this.#addresses?.length === 0;
  }

  /** Reads the list of hosts again. */
  async refresh(): Promise<void> {
    // The ingest part reports a failure of this query, and the last list must outlive an outage.
    const hosts = await this.#registry.read().catch(() => undefined);
    if (hosts === undefined) return;
    this.#addresses = hosts.map(({ address }) => address).filter((address) => address !== this.#ownAddress);
  }

  /** Returns the metrics on a host's private port, or undefined if it sends none in time. */
  fetchMetrics(address: string): Promise<string | undefined> {
    return fetchHostMetrics(address, this.#registry.password);
  }

  /** Returns a host's current report, or undefined if it sends none in time. */
  async fetchReport(address: string): Promise<HealthReport | undefined> {
    return parseReport(await this.fetchMetrics(address));
  }

  /** Returns whether another host reports now that it is fit. A silent host does not delay a positive result. */
  isAnyFit(): Promise<boolean> {
    return new Promise((resolve, reject) => {
      const polls = this.addresses.map(async (address) => {
        const report = await this.fetchReport(address);
        if (report !== undefined && isFit(report)) resolve(true);
      });
      Promise.all(polls).then(() => resolve(false), reject);
    });
  }
}
