import { effect, type ReadonlySignal, signal } from "@preact/signals";
import type { RateSource } from "../network/rates/rate.ts";
import { FRESH_MS, type Rate } from "../network/rates/rate.ts";
import { fetchPrices, rateFrom } from "../network/rates/rate-response.ts";
import type { Device } from "./device.ts";
import type { Disclosures, Settings } from "./session.ts";

const POLL_MS = 5 * 60_000;
/** The minimum time between requests to one source, which keeps tab switching within its rate limit. */
const MIN_INTERVAL_MS = 60_000;
/** The age at which a price is too stale to show, in milliseconds. */
const EXPIRY_MS = 60 * 60_000;

export interface ExchangeRate {
  /** The rate, or undefined if rates are disabled or there is no price from the last hour. */
  readonly value: ReadonlySignal<Rate | undefined>;
  readonly close: () => void;
}

export interface FollowRateOptions {
  readonly settings: Pick<Settings, "values">;
  readonly disclosures: Pick<Disclosures, "note">;
  readonly device: Pick<Device, "isWatched" | "onReturn">;
  readonly load?: typeof fetchPrices;
}

/** Polls the user's exchange rate source while the page is visible. */
export function followRate({
  settings,
  disclosures,
  device,
  load = fetchPrices,
}: FollowRateOptions): ExchangeRate {
  const rate = signal<Rate | undefined>(undefined);
  let source: RateSource | undefined;
  let requestedAt = 0;
  let agingTimer: ReturnType<typeof setTimeout> | undefined;

  /** Publishes a rate now and again as it ages, so that screens re-render when it stops being fresh and expires. */
  const publish = (next: Rate | undefined): void => {
    clearTimeout(agingTimer);
    const age = Math.abs(Date.now() - (next?.at.getTime() ?? 0));
    rate.value = next === undefined || age >= EXPIRY_MS ? undefined : { ...next };
    if (rate.peek() === undefined) return;
    agingTimer = setTimeout(() => publish(next), (age < FRESH_MS ? FRESH_MS : EXPIRY_MS) - age);
  };
  const poll = async (): Promise<void> => {
    // Timers do not run while the device sleeps.
    publish(rate.peek());
    const polled = source;
    if (polled === undefined || !device.isWatched()) return;
    if (Math.abs(Date.now() - requestedAt) < MIN_INTERVAL_MS) return;
    requestedAt = Date.now();
    try {
      // The source sees the request even if it then fails.
      disclosures.note("rates", new URL(polled.url).host);
      const response = await load(polled.url);
      if (source === polled) publish(rateFrom(response, polled));
    } catch {
      // The settings page reports a missing price. The rest of the wallet works without one.
    }
  };
  const stopEffect = effect(() => {
    const { rates } = settings.values.value;
    const next = rates !== undefined && /^[A-Z]{3}$/.test(rates.currency) ? rates : undefined;
    // This effect also runs when unrelated settings change.
    if (JSON.stringify(source) === JSON.stringify(next)) return;
    source = next;
    requestedAt = 0;
    publish(undefined);
    void poll();
  });
  const pollTimer = setInterval(() => void poll(), POLL_MS);
  const stopListening = device.onReturn(() => void poll());
  return {
    value: rate,
    close: () => {
      source = undefined;
      stopEffect();
      stopListening();
      clearInterval(pollTimer);
      clearTimeout(agingTimer);
    },
  };
}
