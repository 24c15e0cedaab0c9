/** Defines what each wallet method does if its engine crashes during the call. */
import { pause, systemClock } from "@mobilecoin-ts/runtime";
import { SdkError } from "../error.ts";
import type { ServedWallet } from "../worker/served-wallet.ts";
import { isInterruption } from "./session.ts";
import type { Instance, Supervisor } from "./supervisor.ts";
import { UnfinishedPayments } from "./unfinished-payments.ts";

type Methods = ServedWallet["methods"];
type Select<Method> = (methods: Methods) => Method;
type Unsubscribe = () => Promise<void>;

/** The functions that renew the app's subscriptions in a new engine. */
export type Subscriptions = Set<(instance: Instance) => Promise<void>>;

/** The pause before an event stream tries again to start an engine. */
const RESTART_PAUSE_MS = 5_000;

export function restartableMethods(supervisor: Supervisor, subscriptions: Subscriptions): Methods {
  /** Repeats a method that is safe to repeat. */
  const repeated =
    <Args extends unknown[], Result>(pick: Select<(...args: Args) => Promise<Result>>) =>
    (...args: Args) =>
      supervisor.run(({ methods }) => pick(methods)(...args), signalIn(args));

  /** Repeats a method that starts tracking a subaddress, and saves it so that the next engine tracks it too. */
  const saved = <Args extends unknown[], Result>(pick: Select<(...args: Args) => Promise<Result>>) =>
    repeated((methods) => async (...args: Args) => {
      const result = await pick(methods)(...args);
      await methods.store();
      return result;
    });

  /** Never repeats a method. If it is interrupted, it rejects with `OutcomeUnknown`. */
  const once =
    <Args extends unknown[], Result>(pick: Select<(...args: Args) => Promise<Result>>) =>
    async (...args: Args) =>
      pick(await supervisor.run(async ({ methods }) => methods, signalIn(args)))(...args);

  /** Repeats a call that sends the payment `id`. A failure after a crash counts only if the journal confirms it. */
  const sending = async <Result>(id: string, send: Select<Promise<Result>>, signal?: AbortSignal) => {
    let wasInterrupted = false;
    const attempt = ({ methods }: Instance) =>
      send(methods).catch((error: unknown) => {
        wasInterrupted ||= isInterruption(error);
        throw error;
      });
    try {
      return await supervisor.run(attempt, signal);
    } catch (cause) {
      if (!wasInterrupted || (signal?.aborted && cause === signal.reason)) throw cause;
      const isUnsent = await supervisor
        .run(({ methods }) => methods.payment(id))
        .then((payment) => payment === undefined || payment.status.state === "void")
        .catch(() => false);
      throw isUnsent ? cause : unknownOutcome(id, cause);
    }
  };

  /** Chooses a payment's key before the first attempt, so that a repeated call continues the same payment. */
  const keyOf = async (options: { readonly idempotencyKey?: string } | undefined) =>
    options?.idempotencyKey ??
    supervisor.run(({ services }) => services.generateIdempotencyKey(), signalIn([options]));

  const preparing =
    (name: "prepare" | "prepareUnsigned") =>
    async (...[to, options]: Parameters<Methods["prepare"]>) =>
      repeated((methods) => methods[name])(to, { ...options, idempotencyKey: await keyOf(options) });

  const subscribe = async (start: (instance: Instance) => Promise<Unsubscribe>): Promise<Unsubscribe> => {
    let stop: Promise<Unsubscribe> | undefined;
    const renew = async (instance: Instance) => {
      stop = start(instance);
      await stop;
    };
    await supervisor.run(renew);
    subscriptions.add(renew);
    return async () => {
      subscriptions.delete(renew);
      await stop?.then((unsubscribe) => unsubscribe()).catch(unlessInterrupted);
    };
  };

  const events = async function* (options: Parameters<Methods["events"]>[0]) {
    const stop = AbortSignal.any([supervisor.ended, options?.signal ?? supervisor.ended]);
    const unfinished = new UnfinishedPayments();
    while (!stop.aborted) {
      try {
        const instance = await supervisor.run(async (current) => current, options?.signal);
        const stream = await instance.methods.events(options);
        // A stream subscribes when the loop requests its first event, so catch up after that.
        queueMicrotask(() => unfinished.catchUp(instance));
        for await (const event of stream) {
          if (event.type === "payment") unfinished.record(event.payment);
          yield event;
        }
        return;
      } catch (error) {
        if (stop.aborted || isInterruption(error)) continue;
        yield { type: "unreachable", error: Object(error) } as const;
        await pause(systemClock, RESTART_PAUSE_MS, stop);
      }
    }
  };

  const onPayment: Methods["onPayment"] = (listener) => {
    const unfinished = new UnfinishedPayments();
    return subscribe(async (instance) => {
      const unsubscribe = await instance.methods.onPayment((payment) => {
        unfinished.record(payment);
        return listener(payment);
      });
      unfinished.catchUp(instance);
      return unsubscribe;
    });
  };

  return {
    acceptKeyImages: repeated((methods) => methods.acceptKeyImages),
    acceptSigned: repeated((methods) => methods.acceptSigned),
    addressAt: saved((methods) => methods.addressAt),
    adopt: (id, ...rest) => sending(id, (methods) => methods.adopt(id, ...rest)),
    answerSignerRequest: repeated((methods) => methods.answerSignerRequest),
    catchUp: repeated((methods) => methods.catchUp),
    close: async () => {
      const instance = await supervisor.running?.catch(() => undefined);
      await instance?.methods.close().catch(unlessInterrupted);
    },
    discard: repeated((methods) => methods.discard),
    encodePrintable: repeated((methods) => methods.encodePrintable),
    events: async (options) => events(options),
    gifts: {
      cancel: once(({ gifts }) => gifts.cancel),
      claim: once(({ gifts }) => gifts.claim),
      create: once(({ gifts }) => gifts.create),
      inspect: repeated(({ gifts }) => gifts.inspect),
      list: repeated(({ gifts }) => gifts.list),
    },
    keyImageRequest: repeated((methods) => methods.keyImageRequest),
    lookAt: saved((methods) => methods.lookAt),
    maxSpendable: repeated((methods) => methods.maxSpendable),
    merge: once((methods) => methods.merge),
    onPayment,
    pay: async (to, options) => {
      const idempotencyKey = await keyOf(options);
      return sending(
        idempotencyKey,
        (methods) => methods.pay(to, { ...options, idempotencyKey }),
        options?.signal,
      );
    },
    payment: repeated((methods) => methods.payment),
    paymentRequest: saved((methods) => methods.paymentRequest),
    payments: repeated((methods) => methods.payments),
    prepare: preparing("prepare"),
    prepareUnsigned: preparing("prepareUnsigned"),
    proveReserve: repeated((methods) => methods.proveReserve),
    quote: repeated((methods) => methods.quote),
    readCode: repeated((methods) => methods.readCode),
    readSignerRequest: repeated((methods) => methods.readSignerRequest),
    recover: repeated((methods) => methods.recover),
    resume: repeated((methods) => methods.resume),
    store: repeated((methods) => methods.store),
    submit: (payment, options) => {
      const id = typeof payment === "string" ? payment : payment.id;
      return sending(id, (methods) => methods.submit(id, options), options?.signal);
    },
    swaps: {
      accept: once(({ swaps }) => swaps.accept),
      cancel: once(({ swaps }) => swaps.cancel),
      inspect: repeated(({ swaps }) => swaps.inspect),
      list: repeated(({ swaps }) => swaps.list),
      offer: once(({ swaps }) => swaps.offer),
      reserve: repeated(({ swaps }) => swaps.reserve),
    },
    sync: repeated((methods) => methods.sync),
    transaction: repeated((methods) => methods.transaction),
    verifyReceipt: repeated((methods) => methods.verifyReceipt),
    viewKeysFile: repeated((methods) => methods.viewKeysFile),
    warmUp: repeated((methods) => methods.warmUp),
    watch: (watcher) => subscribe(({ methods }) => methods.watch(watcher)),
  };
}

export function unknownOutcome(id: string, cause: unknown): SdkError {
  return new SdkError(
    "OutcomeUnknown",
    "the wallet's WebView stopped, so the payment's outcome is unknown; retry only with the same idempotency key, which is in `data.idempotencyKey`",
    { cause, data: { idempotencyKey: id } },
  );
}

export function signalIn(args: readonly unknown[]): AbortSignal | undefined {
  const options = args.at(-1);
  const signal = typeof options === "object" && options !== null && "signal" in options && options.signal;
  return signal instanceof AbortSignal ? signal : undefined;
}

function unlessInterrupted(error: unknown): void {
  if (!isInterruption(error)) throw error;
}
