import { abortable, type Clock, pause } from "@mobilecoin-ts/runtime";
import { SdkError } from "../error.ts";
import type { Store } from "../store/store.ts";
import type { ReceivedState, ServedWallet } from "../worker/served-wallet.ts";
import type { ChosenEngine, EngineChoice } from "./choose-engine.ts";
import type { Engine, EngineServices } from "./engine.ts";
import { offerFasterEngine } from "./faster-engine.ts";
import { isInterruption, Session } from "./session.ts";

/** The number of engine crashes after which a call fails, in case the call itself causes them. */
const MAX_CRASHES = 4;

/** The delays between background attempts to reopen a wallet, which double from the first to the longest. */
const REOPEN_DELAY_MS = { first: 1_000, longest: 60_000 };

/** A wallet that is open in one engine. */
export interface Instance extends Omit<ServedWallet, "state"> {
  /** The number of engines that were started before this one. */
  readonly generation: number;
  readonly services: EngineServices;
  state: ReceivedState;
}

export interface SupervisorOptions {
  readonly engine: ChosenEngine;
  readonly wanted: Parameters<EngineServices["open"]>[0];
  readonly store: Store;
  readonly clock: Clock;
  /** Called with each new state. Its snapshot is never older than the previous one. */
  readonly onState: (state: ReceivedState) => void;
  readonly onObject: (copy: object, generation: number) => void;
  readonly onRestart: ((reason: string) => void) | undefined;
}

/**
 * Keeps a wallet open, by reopening it from the app's store in a new engine whenever its engine crashes or a faster one
 * becomes available. A switch to a faster engine happens only between calls, so it never interrupts or repeats one.
 */
export class Supervisor {
  readonly #options: SupervisorOptions;
  readonly #ended = new AbortController();
  readonly #openListeners = new Set<(instance: Instance) => void>();
  #snapshot: ReceivedState["snapshot"] | undefined;
  #session: Session | undefined;
  #instance: Promise<Instance> | undefined;
  #chosen: ChosenEngine;
  /** Whether the app has requested a rescan that is not recorded in the store yet. */
  #needsRescan: boolean;
  /** An engine that has started, but has no wallet yet. */
  #unused: Engine | undefined;
  #holds = 0;
  #generation = 0;
  /** The number of crashes since a call last succeeded. */
  #crashes = 0;
  #reopenDelayMs = REOPEN_DELAY_MS.first;
  #isReopenScheduled = false;

  constructor(options: SupervisorOptions) {
    this.#options = options;
    this.#chosen = options.engine;
    this.#unused = options.engine.first;
    this.#needsRescan = options.wanted.rescan ?? false;
    this.#watchForFasterEngine();
  }

  get engine(): EngineChoice {
    return this.#chosen.choice;
  }

  /** A signal that aborts when `end` is called. */
  get ended(): AbortSignal {
    return this.#ended.signal;
  }

  get clock(): Clock {
    return this.#options.clock;
  }

  /** The open wallet, or undefined if no engine is running or starting. */
  get running(): Promise<Instance> | undefined {
    return this.#instance;
  }

  /** Postpones any switch to a faster engine until the returned function is called, which must happen once. */
  hold(): () => void {
    this.#holds++;
    return () => void this.#holds--;
  }

  /** Returns whether a later engine has replaced an instance, or is about to. */
  isReplaced({ generation }: Instance): boolean {
    return generation + 1 < this.#generation;
  }

  /** Calls `listener` whenever the wallet has been opened in a new engine. Returns an unsubscribe function. */
  onOpen(listener: (instance: Instance) => void): () => void {
    this.#openListeners.add(listener);
    return () => this.#openListeners.delete(listener);
  }

  /** Returns whether the app has seen a later snapshot. A new engine starts from the saved state, which can be older. */
  isOutdated({ blockCount }: ReceivedState["snapshot"]): boolean {
    return blockCount < (this.#snapshot?.blockCount ?? 0n);
  }

  /**
   * Runs `work` on the open wallet, and again after each crash that interrupts it. `work` must be safe to repeat.
   *
   * @throws SdkError `WorkerUnavailable` if no engine starts, or if they keep crashing. The next call tries again.
   */
  async run<T>(work: (instance: Instance) => Promise<T>, signal?: AbortSignal): Promise<T> {
    for (let crashes = 1; ; crashes++) {
      const release = this.hold();
      try {
        const result = await work(await abortable(this.#current(), signal));
        this.#crashes = 0;
        this.#reopenDelayMs = REOPEN_DELAY_MS.first;
        return result;
      } catch (cause) {
        if (!isInterruption(cause)) throw cause;
        if (crashes < MAX_CRASHES) continue;
        const message = `the wallet's WebView stopped ${crashes} times during one call: free some memory, then retry`;
        throw new SdkError("WorkerUnavailable", message, { cause });
      } finally {
        release();
      }
    }
  }

  /** Stops the engine. Pending and future calls reject with `reason`. */
  async end(reason: unknown): Promise<void> {
    this.#ended.abort(reason);
    await this.#session?.end(reason);
  }

  #current(): Promise<Instance> {
    this.ended.throwIfAborted();
    return abortable(this.#instance ?? this.#replaceInstance(), this.ended);
  }

  #replaceInstance(): Promise<Instance> {
    const opening = this.#open(this.#generation++, this.#instance);
    this.#instance = opening;
    opening.catch(() => {
      if (this.#instance === opening) this.#instance = undefined;
      void this.#reopenLater();
    });
    return opening;
  }

  #watchForFasterEngine(): void {
    const accept = (faster: ChosenEngine): boolean => {
      if (this.#holds > 0) return false;
      this.#chosen = faster;
      this.#unused = faster.first;
      void this.#replaceInstance();
      return true;
    };
    const { startFaster } = this.#chosen;
    if (startFaster !== undefined) void offerFasterEngine(startFaster, accept, this.clock, this.ended);
  }

  /** Returns the next engine. A wallet that has left the slow engine returns to it while the fast one cannot start. */
  async #nextEngine(): Promise<Engine> {
    const unused = this.#unused;
    this.#unused = undefined;
    try {
      return unused ?? (await this.#chosen.restart());
    } catch (error) {
      if (this.#chosen === this.#options.engine) throw error;
      this.#chosen = this.#options.engine;
      this.#watchForFasterEngine();
      return this.#chosen.restart();
    }
  }

  async #open(generation: number, previous: Promise<Instance> | undefined): Promise<Instance> {
    const { store, onObject } = this.#options;
    const wanted = { ...this.#options.wanted, rescan: this.#needsRescan };
    if (previous !== undefined) {
      // Closing stops the wallet's background work and saves its sync progress. If that fails, the next engine repeats
      // the sync, as after a crash. Payments are already in the journal.
      await previous.then(({ methods }) => methods.close()).catch(() => {});
      this.#session?.interrupt("the wallet switched to a faster engine");
    }
    await this.#session?.end(undefined);
    const engine = await this.#nextEngine();
    // This handler runs before the session rejects its calls, so that they are repeated on the next engine.
    this.#restartAfterCrash(engine);
    const session = new Session(engine, (copy) => onObject(copy, generation));
    this.#session = session;
    try {
      const services = await session.services;
      this.ended.throwIfAborted();
      let instance: Instance | undefined;
      let latest: ReceivedState | undefined;
      const served = await services.open(wanted, session.share(store), (next) => {
        latest = next;
        if (instance !== undefined) instance.state = next;
        this.#publish(next);
      });
      if (wanted.rescan) await this.#saveRescan(served);
      instance = { ...served, generation, services, state: latest ?? served.state };
      this.#publish(instance.state);
      for (const listener of this.#openListeners) listener(instance);
      return instance;
    } catch (error) {
      await session.end(error);
      throw error;
    }
  }

  /** Overwrites the discarded state, so that later engines continue the rescan instead of starting it again. */
  async #saveRescan({ methods }: ServedWallet): Promise<void> {
    try {
      await methods.save();
      this.#needsRescan = false;
    } catch (error) {
      // The first error is the one to report.
      await methods.close().catch(() => {});
      throw error;
    }
  }

  #publish(state: ReceivedState): void {
    if (this.#snapshot === undefined || !this.isOutdated(state.snapshot)) this.#snapshot = state.snapshot;
    this.#options.onState({ ...state, snapshot: this.#snapshot });
  }

  #restartAfterCrash({ crashed }: Engine): void {
    void crashed.then((reason) => {
      this.#instance = undefined;
      if (this.ended.aborted) return;
      // Reopen without waiting for a call, so that pending payments are tracked.
      if (++this.#crashes < MAX_CRASHES) queueMicrotask(() => this.#reopen());
      else void this.#reopenLater();
      this.#options.onRestart?.(reason);
    });
  }

  async #reopenLater(): Promise<void> {
    if (this.#isReopenScheduled) return;
    this.#isReopenScheduled = true;
    await pause(this.clock, this.#reopenDelayMs, this.ended);
    this.#isReopenScheduled = false;
    this.#reopenDelayMs = Math.min(2 * this.#reopenDelayMs, REOPEN_DELAY_MS.longest);
    this.#reopen();
  }

  #reopen(): void {
    // A failed attempt schedules the next one.
    if (!this.ended.aborted)
      this.#current()
        .catch(() => {})
        .finally(this.hold());
  }
}
