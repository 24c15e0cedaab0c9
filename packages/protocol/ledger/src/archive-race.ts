import { type Clock, pause } from "@mobilecoin-ts/runtime";

/**
 * Makes one request of a race, and returns undefined if it has no result. It must not throw.
 *
 * @param signal Aborts if the request loses or the race is aborted.
 * @param onData To be called when the request receives data.
 */
export type RaceRequest<Source, T> = (
  source: Source,
  signal: AbortSignal,
  onData: () => void,
) => Promise<T | undefined>;

export interface RaceOptions<Source> {
  readonly clock: Clock;
  /** The time after which the next source is tried as well, in milliseconds. */
  readonly delayMs: number;
  /**
   * Whether it is normal that no source has a result. After one has responded, the others are then tried together, and are
   * not awaited for longer than `delayMs`.
   */
  readonly isOptional: boolean;
  readonly signal: AbortSignal | undefined;
  /** Receives the duration of the winning request, and the time so far of each request that it has overtaken. */
  readonly onTimed: (source: Source, ms: number) => void;
}

interface Running<Source, T> {
  readonly source: Source;
  readonly stop: AbortController;
  readonly startedAt: number;
  hasData: boolean;
  result?: T | undefined;
}

/**
 * Tries sources in order and returns the first result, or undefined if there is none or the signal aborts. The next source
 * is tried when a request fails or is late. A late request continues, because every source may be equally slow. While
 * all requests are silent, their number doubles, so that a long list of dead sources causes only a short delay.
 */
export async function raceSources<Source, T>(
  sources: readonly Source[],
  request: RaceRequest<Source, T>,
  { clock, delayMs, isOptional, signal, onTimed }: RaceOptions<Source>,
): Promise<T | undefined> {
  const untried = [...sources];
  const running = new Map<Running<Source, T>, Promise<Running<Source, T>>>();
  const start = (source: Source): void => {
    const stop = new AbortController();
    const run: Running<Source, T> = { source, stop, startedAt: clock.now(), hasData: false };
    const stopped = signal === undefined ? stop.signal : AbortSignal.any([signal, stop.signal]);
    const finished = request(source, stopped, () => {
      run.hasData = true;
    });
    running.set(
      run,
      finished.then((result) => Object.assign(run, { result })),
    );
  };
  try {
    let hasResponse = false;
    let count = 1;
    while (signal?.aborted !== true) {
      for (const source of untried.splice(0, isOptional && hasResponse ? untried.length : count))
        start(source);
      count = 1;
      if (running.size === 0) return undefined;
      // Requests that receive data share the link, so each of them doubles the time before another one joins.
      const receiving = [...running.keys()].filter(({ hasData }) => hasData).length;
      const isTimed = untried.length > 0 || (isOptional && hasResponse);
      const first = await raceTimer(
        [...running.values()],
        clock,
        isTimed ? delayMs * 2 ** receiving : undefined,
      );
      if (first === undefined) {
        if (untried.length === 0) return undefined;
        if (![...running.keys()].some(({ hasData }) => hasData)) count = running.size;
        continue;
      }
      running.delete(first);
      hasResponse = true;
      if (first.result === undefined) continue;
      for (const { source, startedAt } of [first, ...running.keys()])
        if (startedAt <= first.startedAt) onTimed(source, clock.now() - startedAt);
      return first.result;
    }
    return undefined;
  } finally {
    for (const { stop } of running.keys()) stop.abort();
  }
}

/** Returns the first of the results, or undefined if `delayMs` passes first. */
export async function raceTimer<T>(
  results: readonly Promise<T>[],
  clock: Clock,
  delayMs: number | undefined,
): Promise<T | undefined> {
  if (delayMs === undefined) return Promise.race(results);
  const finished = new AbortController();
  try {
    return await Promise.race([...results, pause(clock, delayMs, finished.signal).then(() => undefined)]);
  } finally {
    finished.abort();
  }
}
