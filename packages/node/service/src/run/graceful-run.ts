import { type Logger, silentLogger } from "../logger.ts";
import { onStopSignal, type SignalSource } from "./stop-signals.ts";

/** A resource that is closed at shutdown. */
export interface Closeable {
  close(): Promise<void> | void;
}

export interface GracefulRunOptions {
  readonly logger?: Logger;
  /** Triggers shutdown, like SIGINT or SIGTERM. */
  readonly stop?: AbortSignal;
  readonly signals?: SignalSource;
  /** Called on a second signal. By default, it exits the process immediately. */
  readonly force?: () => void;
}

/**
 * Starts services and runs them until SIGINT or SIGTERM, then closes them in reverse order. A second signal forces an
 * exit. If startup fails, everything already started is closed and the error is rethrown.
 *
 * Windows terminates a server without a graceful shutdown, which does not harm stored data.
 *
 * @param start starts the services, and passes each one to `keep` as soon as it is running.
 */
export async function gracefulRun(
  start: (keep: <T extends Closeable>(part: T) => T, stop: AbortSignal) => Promise<void>,
  options: GracefulRunOptions = {},
): Promise<void> {
  const { logger = silentLogger, signals = process, force = () => process.exit(130) } = options;
  const parts: Closeable[] = [];
  const stopping = new AbortController();
  const listening = onStopSignal(() => {
    if (stopping.signal.aborted) return force();
    logger.info("shutting down; send the signal again to exit immediately");
    stopping.abort();
  }, signals);
  const onStop = () => stopping.abort();
  options.stop?.addEventListener("abort", onStop, { once: true });
  if (options.stop?.aborted) stopping.abort();
  try {
    await start((part) => {
      parts.push(part);
      return part;
    }, stopping.signal);
    if (!stopping.signal.aborted) {
      await new Promise<void>((resolve) => {
        stopping.signal.addEventListener("abort", () => resolve(), { once: true });
      });
    }
  } finally {
    try {
      await closeInReverse(parts, logger);
    } finally {
      listening[Symbol.dispose]();
      options.stop?.removeEventListener("abort", onStop);
    }
  }
}

/** Closes every component in reverse order. Failures are logged and do not prevent the others from closing. */
async function closeInReverse(parts: readonly Closeable[], logger: Logger): Promise<void> {
  for (const part of parts.toReversed()) {
    try {
      await part.close();
    } catch (error) {
      logger.error({ err: error }, "failed to close a component cleanly");
    }
  }
}
