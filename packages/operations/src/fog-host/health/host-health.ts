/**
 * Decides whether a host should get users. A loaded host leaves service only while another host is fit, and it is
 * either impaired or about to stop.
 *
 * A host reports its impairment immediately, and counts only the reports that it requested during that impairment. If two
 * hosts are impaired, the later one therefore never sees the earlier one as fit, so they cannot remove each other.
 */
import { type HealthReport, type Impairment, isFit } from "./health-report.ts";

/** How long another host must stay fit. Hosts notice the start and the end of a shared outage at different times. */
const CONFIRMATION_MS = 20_000;
const MAX_REPORT_AGE_MS = 10_000;

/** A series of fit reports from one host. It survives a brief silence, during which it does not count. */
interface FitPeriod {
  readonly firstAt: number;
  readonly lastAt: number;
  isSilent: boolean;
}

export class HostHealth {
  /** Whether this host is sending its users away before a planned stop. */
  isDraining = false;
  readonly #isLoaded: () => boolean;
  readonly #now: () => number;
  #impairment: Impairment = "none";
  #periods = new Map<string, FitPeriod>();

  constructor(isLoaded: () => boolean, now = () => performance.now()) {
    this.#isLoaded = isLoaded;
    this.#now = now;
  }

  get report(): HealthReport {
    return {
      impairment: this.#impairment,
      serving: this.#isLoaded() && !this.isWithdrawn && !this.isDraining,
    };
  }

  /** Whether this host leaves its users to another one. */
  get isWithdrawn(): boolean {
    return [...this.#periods.values()]
      .filter((period) => !period.isSilent && this.#isFresh(period))
      .some(({ firstAt, lastAt }) => lastAt - firstAt >= CONFIRMATION_MS);
  }

  setImpairment(impairment: Impairment): void {
    this.#impairment = impairment;
    // Pending polls write to the old map, so they cannot affect a later impairment.
    if (impairment === "none") this.#periods = new Map();
  }

  /** Requests and records another host's report, if this host is impaired. */
  async poll(
    address: string,
    fetchReport: (address: string) => Promise<HealthReport | undefined>,
  ): Promise<void> {
    if (this.#impairment === "none") return;
    const periods = this.#periods;
    const requestedAt = this.#now();
    const report = await fetchReport(address);

    const period = periods.get(address);
    if (report === undefined) {
      if (period !== undefined) period.isSilent = true;
    } else if (isFit(report)) {
      const firstAt = period !== undefined && this.#isFresh(period) ? period.firstAt : requestedAt;
      periods.set(address, { firstAt, lastAt: requestedAt, isSilent: false });
    } else periods.delete(address);
  }

  #isFresh({ lastAt }: FitPeriod): boolean {
    return this.#now() - lastAt <= MAX_REPORT_AGE_MS;
  }
}
