/**
 * Moves a host's users to another host before a planned outage. The host fails its health check but keeps serving, so that
 * a load balancer has time to notice. It does so only while another host is fit, and no step waits for long.
 */
import { abortable, type Sleep, sleep } from "@mobilecoin-ts/runtime";
import type { HostHealth } from "../health/host-health.ts";
import type { OtherHosts } from "../health/other-hosts.ts";
import type { LoadingMark } from "../parts/loading-mark.ts";
import { DATABASE_TIMEOUT_MS } from "./host-maps.ts";

export const DRAIN_SECONDS = 10;
const POLL_INTERVAL_MS = 500;

export interface HandoverOptions {
  readonly health: HostHealth;
  readonly mark: LoadingMark;
  readonly others: Pick<OtherHosts, "isAlone" | "isAnyFit">;
  /** Receives the steps that an operator should see. */
  readonly onEvent: (event: HandoverEvent) => void;
  readonly clock?: { readonly now: () => number; readonly sleep: Sleep };
}

export type HandoverEvent = "drainingToStop" | "drainingToGrow" | "growthPostponed";

export class Handover {
  readonly #options: Required<HandoverOptions>;

  constructor(options: HandoverOptions) {
    this.#options = { clock: { now: () => performance.now(), sleep }, ...options };
  }

  get others(): HandoverOptions["others"] {
    return this.#options.others;
  }

  /** Sets the loading mark, and returns whether no other host has one. */
  async claimMark(): Promise<boolean> {
    return (await tryDatabase(this.#options.mark.claim())) ?? false;
  }

  /** Sets, renews or clears the loading mark. */
  async updateMark(isLoading: boolean): Promise<void> {
    await tryDatabase(this.#options.mark.update(isLoading));
  }

  /** Drains this host, and then calls `restart` unless the other hosts have become unfit. @throws the signal's reason */
  async drainToGrow(restart: () => void, signal: AbortSignal): Promise<void> {
    const { health, onEvent } = this.#options;
    signal.throwIfAborted();
    onEvent("drainingToGrow");
    health.isDraining = true;
    try {
      for await (const isOtherFit of this.#pollWhileDraining(signal)) {
        if (!isOtherFit) return onEvent("growthPostponed");
      }
      restart();
    } finally {
      health.isDraining = false;
    }
  }

  /**
   * Resolves when this host can stop. It never waits for the mark, because a stop cannot be postponed. It leaves the mark
   * to expire.
   */
  async drainToStop(): Promise<void> {
    const { health, others, onEvent } = this.#options;
    if (!health.report.serving || !(await others.isAnyFit())) return;
    onEvent("drainingToStop");
    health.isDraining = true;
    // If the other host drains too, this one takes the users back for as long as that lasts.
    for await (const isOtherFit of this.#pollWhileDraining()) health.isDraining = isOtherFit;
  }

  /** Yields whether another host is fit until the drain is over, and keeps the mark from expiring. */
  async *#pollWhileDraining(signal = new AbortController().signal): AsyncGenerator<boolean> {
    const { others, clock } = this.#options;
    const endsAt = clock.now() + DRAIN_SECONDS * 1_000;
    let renewal: Promise<void> | undefined;
    while (clock.now() < endsAt) {
      // A hanging database must not delay the polls.
      renewal ??= this.updateMark(true).then(() => (renewal = undefined));
      await clock.sleep(POLL_INTERVAL_MS, signal);
      yield await abortable(others.isAnyFit(), signal);
    }
  }
}

function tryDatabase<T>(query: Promise<T>): Promise<T | undefined> {
  // A database outage has its own alert. It never prevents a stop, and delays growth only until a map is full.
  return abortable(query, AbortSignal.timeout(DATABASE_TIMEOUT_MS)).catch(() => undefined);
}
