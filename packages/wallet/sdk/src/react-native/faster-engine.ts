import { type Clock, pause } from "@mobilecoin-ts/runtime";
import { type ChosenEngine, isUnsupported } from "./choose-engine.ts";

/** The delays between attempts to start the engine, which double from the first to the longest. */
const RETRY_DELAY_MS = { first: 1_000, longest: 15_000 };
const OFFER_INTERVAL_MS = 100;

/**
 * Retries an engine until it starts, and then offers it until `accept` returns true. On iOS, for example, a WebView
 * does not load while a full-screen modal covers its host. Stops an engine that is unused when the signal aborts.
 */
export async function offerFasterEngine(
  start: () => Promise<ChosenEngine>,
  accept: (engine: ChosenEngine) => boolean,
  clock: Clock,
  signal: AbortSignal,
): Promise<void> {
  for (let delayMs = RETRY_DELAY_MS.first; ; delayMs = Math.min(2 * delayMs, RETRY_DELAY_MS.longest)) {
    await pause(clock, delayMs, signal);
    if (signal.aborted) return;
    let engine: ChosenEngine;
    try {
      engine = await start();
    } catch (error) {
      // The wallet keeps working in its current engine.
      if (isUnsupported(error)) return;
      continue;
    }
    let hasCrashed = false;
    void engine.first.crashed.then(() => {
      hasCrashed = true;
    });
    while (!hasCrashed && !signal.aborted) {
      if (accept(engine)) return;
      await pause(clock, OFFER_INTERVAL_MS, signal);
    }
    engine.first.channel.close();
  }
}
