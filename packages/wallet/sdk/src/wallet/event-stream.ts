import { type Clock, pause } from "@mobilecoin-ts/runtime";
import type { SyncOptions } from "../sync/account-source.ts";
import type { EventHub, WalletEvent } from "./wallet-events.ts";

const POLL_INTERVAL_MS = 5_000;

export interface EventOptions {
  readonly signal?: AbortSignal;
  /**
   * The interval between network polls, in milliseconds. Defaults to 5,000. If it is `Infinity`, the wallet queries the
   * network only when `sync` is called.
   */
  readonly pollInterval?: number;
}

export interface EventSource {
  readonly events: EventHub;
  readonly clock: Clock;
  /** A signal that aborts when the wallet closes. */
  readonly closing: AbortSignal;
  readonly sync: (options: SyncOptions) => Promise<void>;
  /** Returns the event that a new listener receives first, if there is one. */
  readonly firstEvent: () => WalletEvent | undefined;
}

/** Yields a wallet's events, and polls the network for as long as the generator is in use. */
export async function* eventStream(
  source: EventSource,
  { signal, pollInterval = POLL_INTERVAL_MS }: EventOptions,
): AsyncGenerator<WalletEvent> {
  using queue = source.events.listen();
  const first = source.firstEvent();
  if (first !== undefined) queue.push(first);
  const ended = new AbortController();
  const stop = AbortSignal.any([ended.signal, source.closing, ...(signal === undefined ? [] : [signal])]);
  stop.addEventListener("abort", () => queue.wake());
  const polling = poll(source, pollInterval, stop);
  try {
    while (!stop.aborted) {
      const event = queue.take();
      if (event === undefined) await queue.waitForOne();
      else yield event;
    }
  } finally {
    ended.abort();
    await polling;
  }
}

async function poll(
  { sync, events, clock }: EventSource,
  interval: number,
  stop: AbortSignal,
): Promise<void> {
  if (interval === Number.POSITIVE_INFINITY) return;
  while (!stop.aborted) {
    await sync({ signal: stop }).catch((error: unknown) => {
      if (!stop.aborted) events.emit({ type: "unreachable", error });
    });
    await pause(clock, interval, stop);
  }
}
