import { pause } from "@mobilecoin-ts/runtime";
import type { LedgerSyncOptions } from "../sync/account-sync.ts";
import { type AppActivity, followVisibility, pageVisibility } from "../sync/schedule/app-activity.ts";
import { type ScheduledWallet, SyncScheduler } from "../sync/schedule/sync-scheduler.ts";
import type { BackgroundSync } from "./background-sync.ts";
import type { EventHub, WalletEvent } from "./wallet-events.ts";

export interface EventOptions {
  /** Ends the loop over the events when it aborts. */
  readonly signal?: AbortSignal;
  /**
   * A fixed interval between network polls, in milliseconds, which also applies while the app is hidden. If it is
   * `Infinity`, the wallet queries the network only when `sync` is called. By default, the wallet syncs when Fog
   * announces a block, or every five seconds if Fog cannot do that, and once a minute while the app is hidden.
   */
  readonly pollInterval?: number;
  /** @internal Replaces the page's visibility in the default schedule. */
  readonly activity?: AppActivity;
  /** @internal Runs each query of the default schedule, for a caller that needs its result. It must not throw. */
  readonly runSync?: () => Promise<void>;
  /** @internal See `ScheduledWallet.onIdle`. It also runs after the wallet has followed blocks without `runSync`. */
  readonly onIdle?: (isCurrent: boolean) => void | Promise<void>;
}

export interface EventSource
  extends Pick<ScheduledWallet, "clock" | "blocks" | "readSyncedCount" | "isSyncNeeded"> {
  readonly events: EventHub;
  readonly background: BackgroundSync;
  /** Does the work of a poll that does not involve Fog. */
  readonly refresh: () => Promise<void>;
  /** Makes height checks less frequent until the returned function is called. */
  readonly slowHeightChecks: () => (() => void) | undefined;
  /** A signal that aborts when the wallet closes. */
  readonly closing: AbortSignal;
  readonly sync: (options: LedgerSyncOptions) => Promise<void>;
  /** Returns the event that a new listener receives first, if there is one. */
  readonly firstEvent: () => WalletEvent | undefined;
}

/** Yields a wallet's events, and keeps it synced for as long as the generator is in use. */
export async function* eventStream(
  source: EventSource,
  { signal, ...options }: EventOptions,
): AsyncGenerator<WalletEvent> {
  using queue = source.events.listen();
  const first = source.firstEvent();
  if (first !== undefined) queue.push(first);
  const ended = new AbortController();
  const stop = AbortSignal.any([ended.signal, source.closing, ...(signal === undefined ? [] : [signal])]);
  stop.addEventListener("abort", () => queue.wake());
  const polling = keepSynced(source, options, stop);
  // The stream ends, and then throws the error.
  polling.catch(() => ended.abort());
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

async function keepSynced(source: EventSource, options: EventOptions, stop: AbortSignal): Promise<void> {
  const { pollInterval } = options;
  if (pollInterval === Number.POSITIVE_INFINITY) return;
  source.background.addStream(stop);
  const report = (error: unknown) => {
    if (!stop.aborted) source.events.emit({ type: "unreachable", error });
  };
  const sync = () => source.sync({ signal: stop }).catch(report);
  if (pollInterval !== undefined) {
    while (!stop.aborted) {
      await source.background.run(sync);
      await pause(source.clock, pollInterval, stop);
    }
    return;
  }

  const onIdle = async (isCurrent: boolean) => {
    await source.refresh();
    await options.onIdle?.(isCurrent);
  };
  const follow = async () => {
    await source.sync({ signal: stop, follows: true }).catch(report);
    await options.onIdle?.(!source.isSyncNeeded());
  };
  const page = followVisibility(pageVisibility);
  const restoreHeightChecks = source.slowHeightChecks();
  try {
    const wallet = {
      ...source,
      sync: () => source.background.run(options.runSync ?? sync),
      follow: () => source.background.run(follow),
      onIdle,
    };
    await new SyncScheduler(wallet, options.activity ?? page.activity, stop).run();
  } finally {
    restoreHeightChecks?.();
    page.stop();
  }
}
