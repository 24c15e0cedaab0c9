/** Continues the app's event streams and subscriptions in each new engine. */
import { pause } from "@mobilecoin-ts/runtime";
import type { AccountOutput } from "../account/state/owned-outputs.ts";
import type { Payment } from "../payments/payment.ts";
import type { ReceivedWatcher, ServedWallet } from "../worker/served-wallet.ts";
import { isInterruption, unlessInterrupted } from "./session.ts";
import type { Instance, Supervisor } from "./supervisor.ts";

type Methods = Pick<ServedWallet["methods"], "balance" | "events" | "onPayment" | "watch">;
type Unsubscribe = () => Promise<void>;

/** The pause after a subscription has failed to start an engine or to sync. */
const RETRY_PAUSE_MS = 5_000;

export function restartableSubscriptions(supervisor: Supervisor): Methods {
  return {
    // The engine knows whether one of its streams is keeping the wallet current.
    balance: (tokenId) => supervisor.run(({ methods }) => methods.balance(tokenId)),
    events: async (options) => events(supervisor, options),
    onPayment: (listener) => onPayment(supervisor, listener),
    watch: (watcher) => watch(supervisor, watcher),
  };
}

async function* events(supervisor: Supervisor, options: Parameters<Methods["events"]>[0]) {
  const stop = AbortSignal.any([supervisor.ended, options?.signal ?? supervisor.ended]);
  const unfinished = new UnfinishedPayments();
  while (!stop.aborted) {
    let source: Instance | undefined;
    try {
      const instance = await supervisor.run(async (current) => current, options?.signal);
      source = instance;
      const stream = await instance.methods.events(options);
      // A stream subscribes when the loop requests its first event, so catch up after that.
      queueMicrotask(() => inBackground(instance.reportPayments(unfinished.ids)));
      for await (const event of stream) {
        if (event.type === "payment") unfinished.record(event.payment);
        // A switch would discard the events that queue up while the app handles this one.
        const release = supervisor.hold();
        try {
          if (event.type !== "snapshot" || !supervisor.isOutdated(event.snapshot)) yield event;
        } finally {
          release();
        }
      }
      if (!supervisor.isReplaced(instance)) return;
    } catch (error) {
      if (stop.aborted || isInterruption(error)) continue;
      if (source !== undefined && supervisor.isReplaced(source)) continue;
      yield { type: "unreachable", error: Object(error) } as const;
      await pause(supervisor.clock, RETRY_PAUSE_MS, stop);
    }
  }
}

function onPayment(supervisor: Supervisor, listener: Parameters<Methods["onPayment"]>[0]) {
  const unfinished = new UnfinishedPayments();
  return subscribe(supervisor, async ({ methods, reportPayments }) => {
    const unsubscribe = await methods.onPayment((payment) => {
      unfinished.record(payment);
      return listener(payment);
    });
    inBackground(reportPayments(unfinished.ids));
    return unsubscribe;
  });
}

function watch(supervisor: Supervisor, watcher: ReceivedWatcher) {
  const outputsFrom = outputRelay(supervisor, watcher);
  const paymentsFrom = paymentRelay(watcher);
  return subscribe(supervisor, async (instance) => {
    const unsubscribed = new AbortController();
    const signal = AbortSignal.any([supervisor.ended, unsubscribed.signal]);
    const outputs = outputsFrom(instance);
    const payments = paymentsFrom(instance);
    const unsubscribe = await instance.methods.watch({ output: outputs.receive, payment: payments.receive });
    inBackground(outputs.catchUp(signal));
    inBackground(payments.catchUp(signal));
    return () => {
      unsubscribed.abort();
      return unsubscribe();
    };
  });
}

/**
 * Relays each engine's outputs to a watcher. A new engine replays its saved outputs, some of which the watcher may know
 * to be spent, so they are held until the engine has synced.
 */
function outputRelay(supervisor: Supervisor, watcher: ReceivedWatcher) {
  let hasOutputs = false;
  return (instance: Instance) => {
    let held = hasOutputs ? new Map<string, AccountOutput>() : undefined;
    const receive = (found: AccountOutput) => {
      hasOutputs = true;
      if (held === undefined) watcher.output(found);
      else held.set(found.output.txOut.publicKey.join(), found);
    };
    const catchUp = async (signal: AbortSignal) => {
      if (held === undefined) return;
      await syncToAppSnapshot(supervisor, instance, signal);
      const outputs = held.values();
      held = undefined;
      // An error from the watcher must not withhold the remaining outputs.
      await Promise.allSettled([...outputs].map(async (found) => receive(found)));
    };
    return { receive, catchUp };
  };
}

/**
 * Relays each engine's payments to a watcher. A new engine replays only the open payments, so those that finished
 * during the restart are looked up.
 */
function paymentRelay(watcher: ReceivedWatcher) {
  const unfinished = new UnfinishedPayments();
  return ({ methods }: Instance) => {
    const missed = new Set(unfinished.ids);
    const receive: ReceivedWatcher["payment"] = (payment, built) => {
      missed.delete(payment.id);
      unfinished.record(payment);
      return watcher.payment(payment, built);
    };
    const catchUp = (signal: AbortSignal) =>
      Promise.all(
        [...missed].map(async (id) => {
          const [payment, built] = await Promise.all([methods.payment(id), methods.transaction(id)]);
          if (payment !== undefined && missed.has(id) && !signal.aborted) receive(payment, built);
        }),
      );
    return { receive, catchUp };
  };
}

/** Syncs until an engine has reached the app's snapshot. Rejects if the engine stops or the signal aborts. */
async function syncToAppSnapshot(
  supervisor: Supervisor,
  instance: Instance,
  signal: AbortSignal,
): Promise<void> {
  for (;;) {
    try {
      await instance.methods.sync({ signal });
      if (!supervisor.isOutdated(instance.state.snapshot)) return signal.throwIfAborted();
    } catch (error) {
      if (signal.aborted || isInterruption(error)) throw error;
    }
    await pause(supervisor.clock, RETRY_PAUSE_MS, signal);
  }
}

/** Starts a subscription in the current engine and in each later one. */
async function subscribe(
  supervisor: Supervisor,
  start: (instance: Instance) => Promise<Unsubscribe>,
): Promise<Unsubscribe> {
  let stop: Promise<Unsubscribe> | undefined;
  const renew = (instance: Instance) => {
    stop = start(instance);
    return stop;
  };
  await supervisor.run(renew);
  const stopRenewing = supervisor.onOpen((instance) => inBackground(renew(instance)));
  return async () => {
    stopRenewing();
    await stop?.then((unsubscribe) => unsubscribe()).catch(unlessInterrupted);
  };
}

/** Ignores a failure of `work`. If the cause is a crash, the work is repeated in the next engine. */
function inBackground(work: Promise<unknown>): void {
  work.catch(() => {});
}

/**
 * The payments whose final status one subscriber has not received yet. An engine can store a status and crash before it
 * reports the change, so the next engine has to report these payments again.
 */
class UnfinishedPayments {
  readonly #ids = new Set<string>();

  get ids(): string[] {
    return [...this.#ids];
  }

  /** Records a status that the subscriber has received. */
  record({ id, status: { state } }: Pick<Payment, "id" | "status">): void {
    if (state === "paid" || state === "void") this.#ids.delete(id);
    else this.#ids.add(id);
  }
}
