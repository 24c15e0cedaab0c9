import { AlertObserver, runDoctor } from "../../testkit/monitoring/observer.ts";
import type { ServerProcess } from "./server-process.ts";

/** The time after which Prometheus and `doctor` treat a server as unresponsive. */
const TIMEOUT_SECONDS = 5;

/** An alert, or a problem that `doctor` reports. */
export interface Signal {
  /** The alert's name, or the description of the problem. */
  readonly what: string;
  /** The name of the server that the signal is about, if it is about one. */
  readonly server: string | undefined;
  readonly waitingFor: string | undefined;
}

export function describeSignals(signals: readonly Signal[]): string {
  const describe = ({ what, server = "network", waitingFor }: Signal) =>
    `${server}: ${what}${waitingFor === undefined ? "" : ` -> ${waitingFor}`}`;
  return signals.map(describe).join("; ") || "none";
}

/** Shows a deployment as its operator sees it, through the servers' admin ports. */
export class OperatorView {
  readonly #servers: readonly ServerProcess[];
  readonly #observer: AlertObserver;

  constructor(servers: readonly ServerProcess[]) {
    this.#servers = servers;
    const targets = servers.map(({ job, adminUrl }) => ({ job, url: `${adminUrl}metrics` }));
    this.#observer = new AlertObserver(targets, TIMEOUT_SECONDS * 1000);
  }

  /** Scrapes the servers, and lets their metrics hold for some minutes of simulated time. */
  record(minutes: number): Promise<void> {
    return this.#observer.record(minutes);
  }

  /** Returns the alerts that fired in the last `minutes` of simulated time. */
  async listAlerts(minutes = 1): Promise<Signal[]> {
    const alerts = await this.#observer.listFiring(minutes);
    return (
      alerts
        // The free disk space depends on the test machine.
        .filter(({ name }) => name !== "DiskNearlyFull")
        .map(({ name, instance, waitingFor }) => ({
          what: name,
          server: this.#findServer(instance),
          waitingFor,
        }))
    );
  }

  /** Runs `doctor` on every admin port, and returns its exit status and the problems that it reports. */
  async diagnose(): Promise<{ status: number | null; problems: Signal[] }> {
    const urls = this.#servers.map(({ adminUrl }) => adminUrl);
    const { status, findings } = await runDoctor(...urls, "--timeout", `${TIMEOUT_SECONDS}`);
    const problems = findings
      .filter(({ kind }) => kind === "problem")
      .map(({ about, what }) => {
        const [description = what, waitingFor] = what.split("; waiting for: ");
        return { what: description, server: this.#findServer(about), waitingFor };
      });
    return { status, problems };
  }

  #findServer(url: string | undefined): string | undefined {
    return this.#servers.find(({ adminUrl }) => url?.startsWith(adminUrl))?.name;
  }
}
