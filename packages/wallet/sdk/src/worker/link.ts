import { hasToJson } from "../to-json.ts";
import { fieldsOf } from "./fields-of.ts";
import { type PackedError, packError, unpackError } from "./packed-error.ts";

/** One end of a message channel, such as a `MessagePort`. */
export interface ChannelEnd {
  postMessage(message: unknown): void;
  addEventListener(type: "message", listener: (event: { readonly data: unknown }) => void): void;
  start(): void;
  close(): void;
}

/** A function whose parameter types are known only to its remote caller. */
type AnyFunction = (...args: never[]) => unknown;

/** The values that structured cloning copies unchanged. */
type Plain = undefined | null | boolean | number | bigint | string | ArrayBufferView | Date;

interface PackedObject {
  readonly kind: "fields";
  readonly fields: Readonly<Record<string, Packed>>;
  /** The result of a custom `toString` method. */
  readonly text?: string;
  /** The result of the `toJSON` method, if there is one. */
  readonly json?: Packed;
}

type Packed =
  | Plain
  | { readonly kind: "list"; readonly items: readonly Packed[] }
  /** A list whose items were sent ahead in `items` messages. */
  | { readonly kind: "long list"; readonly id: number }
  | { readonly kind: "map"; readonly entries: Packed }
  | PackedObject
  | { readonly kind: "error"; readonly error: PackedError<Packed> }
  | { readonly kind: "function"; readonly id: number }
  /** An async generator, represented by the functions that advance and end it. */
  | { readonly kind: "steps"; readonly next: Packed; readonly end: Packed }
  | { readonly kind: "signal"; readonly id: number; readonly reason?: Packed };

type Outcome =
  | { readonly kind: "answer"; readonly value: Packed }
  | { readonly kind: "failure"; readonly error: Packed }
  /** The call failed because its signal was aborted. */
  | { readonly kind: "aborted" };

/**
 * A message between the two ends of a link. Each side assigns the ids for its own functions and abort signals. The
 * other side sends `release` when it no longer needs a function.
 */
type Message =
  | { readonly kind: "call"; readonly call: number; readonly id: number; readonly args: readonly Packed[] }
  /**
   * The outcome of a call. For a method call, `receiver` is the object's state afterwards. It is sent only for objects
   * that have `toJSON`.
   */
  | (Outcome & { readonly call: number; readonly receiver: PackedObject | undefined })
  | { readonly kind: "items"; readonly id: number; readonly items: readonly Packed[] }
  | { readonly kind: "abort"; readonly id: number; readonly reason: Packed }
  | { readonly kind: "forget" | "release"; readonly id: number };

interface Call {
  readonly resolve: (value: unknown) => void;
  readonly reject: (reason: unknown) => void;
  readonly signals: readonly AbortSignal[];
  /** The local copy of the object whose method was called. */
  readonly copy: object | undefined;
}

export interface LinkOptions {
  /** The maximum number of list items per message. A limit lets the receiver unpack a long list in several tasks. */
  readonly itemsPerMessage?: number;
  /** Called with each object that is received. It may replace the object's fields. */
  readonly onObject?: (copy: object) => void;
}

/** The id of the root function, which is the entry point of a link. */
const ROOT = 0;

/**
 * Makes remote calls to another thread. Arguments and results are copied, and errors retain their code, data and stack.
 * Functions and methods are proxied and run on the thread that owns them. Abort signals and async generators also work
 * across the link.
 *
 * `toString` and `toJSON` must be synchronous, so their results are sent with the object. The copy of an object that
 * has `toJSON`, such as a payment, is also updated whenever a call to one of its methods settles.
 */
export class Link {
  readonly #end: ChannelEnd;
  readonly #exported = new Map<
    number,
    { readonly work: AnyFunction; readonly receiver?: object | undefined }
  >();
  readonly #calls = new Map<number, Call>();
  readonly #signalIds = new WeakMap<AbortSignal, number>();
  readonly #controllers = new Map<number, AbortController>();
  /** The abort reasons that were received from the other side. */
  readonly #reasons = new WeakSet<object>();
  readonly #functionFinalizer = finalizer((id) => this.#post({ kind: "release", id }));
  readonly #signalFinalizer = finalizer((id) => this.#post({ kind: "forget", id }));
  /** The long lists that are being received. */
  readonly #lists = new Map<number, unknown[]>();
  readonly #options: LinkOptions;
  #lastId = ROOT;
  #closedBy: { readonly reason: unknown } | undefined;

  /** @param root The function that the other side calls through `begin`. */
  constructor(end: ChannelEnd, root?: AnyFunction, options: LinkOptions = {}) {
    this.#options = options;
    this.#end = end;
    if (root !== undefined) this.#exported.set(ROOT, { work: root });
    // Both ends run the same version of this file.
    end.addEventListener("message", ({ data }) => this.#receive(data as Message));
    end.start();
  }

  /** Calls the other side's root function. */
  begin(...args: readonly unknown[]): Promise<unknown> {
    return this.#call(ROOT, args);
  }

  /** Closes the link, and rejects all pending and future calls with `reason`. */
  close(reason: unknown): void {
    if (this.#closedBy !== undefined) return;
    this.#closedBy = { reason };
    this.#end.close();
    for (const { reject } of this.#calls.values()) reject(reason);
    this.#calls.clear();
  }

  async #call(id: number, args: readonly unknown[], copy?: object): Promise<unknown> {
    if (this.#closedBy !== undefined) throw this.#closedBy.reason;
    const signals: AbortSignal[] = [];
    const packed = args.map((arg) => this.#pack(arg, signals));
    const call = ++this.#lastId;
    const { promise, resolve, reject } = Promise.withResolvers<unknown>();
    this.#post({ kind: "call", call, id, args: packed });
    this.#calls.set(call, { resolve, reject, signals, copy });
    return promise;
  }

  #post(message: Message): void {
    if (this.#closedBy === undefined) this.#end.postMessage(message);
  }

  #receive(message: Message): void {
    switch (message.kind) {
      case "call":
        void this.#handleCall(message.call, message.id, message.args);
        return;
      // Unpack first. If that throws, the call is still pending, so `close` rejects it.
      case "answer": {
        const value = this.#unpack(message.value);
        this.#take(message)?.resolve(value);
        return;
      }
      case "failure": {
        const error = this.#unpack(message.error);
        this.#take(message)?.reject(error);
        return;
      }
      case "aborted": {
        const call = this.#take(message);
        call?.reject(call.signals.find(({ aborted }) => aborted)?.reason);
        return;
      }
      case "items": {
        const list = this.#lists.get(message.id) ?? [];
        for (const item of message.items) list.push(this.#unpack(item));
        this.#lists.set(message.id, list);
        return;
      }
      case "abort":
        this.#controllers.get(message.id)?.abort(this.#noteReason(message.reason));
        this.#controllers.delete(message.id);
        return;
      case "forget":
        this.#controllers.delete(message.id);
        return;
      case "release":
        this.#exported.delete(message.id);
    }
  }

  /** Removes a finished call from the pending calls. For a method call, also updates the local copy of the object. */
  #take({
    call: id,
    receiver,
  }: {
    readonly call: number;
    readonly receiver: PackedObject | undefined;
  }): Call | undefined {
    const call = this.#calls.get(id);
    if (call?.copy !== undefined && receiver !== undefined) this.#unpackInto(call.copy, receiver);
    this.#calls.delete(id);
    return call;
  }

  async #handleCall(call: number, id: number, args: readonly Packed[]): Promise<void> {
    const { work, receiver } = this.#exported.get(id) ?? {};
    const reply = (outcome: Outcome) =>
      this.#post({ ...outcome, call, receiver: receiver && this.#packState(receiver) });
    try {
      const value = await work?.(...(args.map((arg) => this.#unpack(arg)) as never[]));
      reply({ kind: "answer", value: this.#pack(value) });
    } catch (error) {
      const isReason = typeof error === "object" && error !== null && this.#reasons.has(error);
      reply(isReason ? { kind: "aborted" } : { kind: "failure", error: this.#pack(error) });
    }
  }

  /**
   * Converts a value to a form that can be sent to the other side.
   *
   * @param signals Collects the abort signals found in `value`.
   * @param receiver If `value` is a method, the object whose state is sent back after each call.
   */
  #pack(value: unknown, signals: AbortSignal[] = [], receiver?: object): Packed {
    const pack = (part: unknown) => this.#pack(part, signals);
    if (typeof value === "function") return this.#exportFunction(value as AnyFunction, receiver);
    if (typeof value !== "object" || value === null) return value as Plain;
    if (ArrayBuffer.isView(value) || value instanceof Date) return value;
    if (Array.isArray(value)) return this.#packList(value.map(pack));
    if (value instanceof Map) return { kind: "map", entries: pack([...value]) };
    if (value instanceof Error) return { kind: "error", error: packError(value, pack) };
    if (value instanceof AbortSignal) {
      signals.push(value);
      return this.#packSignal(value);
    }
    if (isAsyncGenerator(value)) {
      return { kind: "steps", next: pack(() => value.next()), end: pack(() => value.return(undefined)) };
    }
    return this.#packObject(value, Object.entries(fieldsOf(value)), signals);
  }

  #packList(items: readonly Packed[]): Packed {
    const { itemsPerMessage = items.length } = this.#options;
    if (items.length <= itemsPerMessage) return { kind: "list", items };
    const id = ++this.#lastId;
    for (let start = 0; start < items.length; start += itemsPerMessage)
      this.#post({ kind: "items", id, items: items.slice(start, start + itemsPerMessage) });
    return { kind: "long list", id };
  }

  /** Packs an object without its methods, which the other side already has. */
  #packState(value: object): PackedObject {
    const data = Object.entries(fieldsOf(value)).filter(([, part]) => typeof part !== "function");
    return this.#packObject(value, data, []);
  }

  #packObject(value: object, entries: readonly [string, unknown][], signals: AbortSignal[]): PackedObject {
    const hasJson = hasToJson(value);
    const hasText = typeof value.toString === "function" && value.toString !== Object.prototype.toString;
    const fields = entries
      .filter(([name]) => !(hasJson && name === "toJSON") && !(hasText && name === "toString"))
      .map(([name, part]) => [name, this.#pack(part, signals, hasJson ? value : undefined)]);
    return {
      kind: "fields",
      fields: Object.fromEntries(fields),
      ...(hasText && { text: value.toString() }),
      ...(hasJson && { json: this.#pack(value.toJSON()) }),
    };
  }

  /**
   * Reconstructs a value that the other side sent.
   *
   * @param copy If `packed` is a method, the local copy of the object that it belongs to.
   */
  #unpack(packed: Packed, copy?: object): unknown {
    if (typeof packed !== "object" || packed === null) return packed;
    if (!("kind" in packed)) return packed;
    const unpack = (part: Packed) => this.#unpack(part);
    switch (packed.kind) {
      case "list":
        return packed.items.map(unpack);
      case "long list": {
        const list = this.#lists.get(packed.id);
        this.#lists.delete(packed.id);
        return list;
      }
      case "map":
        return new Map(unpack(packed.entries) as [unknown, unknown][]);
      case "fields": {
        const object = this.#unpackInto({}, packed);
        this.#options.onObject?.(object);
        return object;
      }
      case "error":
        return unpackError(packed.error, unpack);
      case "function":
        return this.#takeFunction(packed.id, copy);
      case "steps":
        return follow(unpack(packed.next) as Step, unpack(packed.end) as Step);
      case "signal":
        return this.#takeSignal(packed.id, packed);
    }
  }

  #unpackInto(copy: object, packed: PackedObject): object {
    // Define properties instead of assigning them. Assignment would treat a field named `__proto__` as the prototype,
    // and would throw if the caller has frozen the copy.
    const define = (name: string, value: unknown, enumerable = false) =>
      Reflect.defineProperty(copy, name, { value, enumerable, writable: true, configurable: true });
    const { fields, text, json } = packed;
    const live = "json" in packed ? copy : undefined;
    for (const [name, part] of Object.entries(fields)) define(name, this.#unpack(part, live), true);
    if (text !== undefined) define("toString", () => text);
    const jsonValue = this.#unpack(json);
    if (live !== undefined) define("toJSON", () => structuredClone(jsonValue));
    return copy;
  }

  #exportFunction(work: AnyFunction, receiver: object | undefined): Packed {
    const id = ++this.#lastId;
    this.#exported.set(id, { work, receiver });
    return { kind: "function", id };
  }

  #takeFunction(id: number, copy: object | undefined): AnyFunction {
    const taken = (...args: readonly unknown[]) => this.#call(id, args, copy);
    this.#functionFinalizer?.register(taken, id);
    return taken;
  }

  #packSignal(signal: AbortSignal): Packed {
    let id = this.#signalIds.get(signal);
    if (id === undefined) {
      id = ++this.#lastId;
      this.#signalIds.set(signal, id);
      this.#signalFinalizer?.register(signal, id);
      const abort = { kind: "abort", id } as const;
      signal.addEventListener("abort", () => this.#post({ ...abort, reason: this.#pack(signal.reason) }));
    }
    return { kind: "signal", id, ...(signal.aborted ? { reason: this.#pack(signal.reason) } : {}) };
  }

  #takeSignal(id: number, received: { readonly reason?: Packed }): AbortSignal {
    if ("reason" in received) return AbortSignal.abort(this.#noteReason(received.reason));
    const controller = this.#controllers.get(id) ?? new AbortController();
    this.#controllers.set(id, controller);
    return controller.signal;
  }

  #noteReason(packed: Packed): unknown {
    const reason = this.#unpack(packed);
    if (typeof reason === "object" && reason !== null) this.#reasons.add(reason);
    return reason;
  }
}

type Step = () => Promise<IteratorResult<unknown>>;

/** Returns undefined in older versions of Hermes, where a link keeps its functions until it is closed. */
function finalizer(release: (id: number) => void): FinalizationRegistry<number> | undefined {
  return typeof FinalizationRegistry === "undefined" ? undefined : new FinalizationRegistry(release);
}

function isAsyncGenerator(value: object): value is AsyncGenerator {
  return Symbol.asyncIterator in value;
}

async function* follow(next: Step, end: Step): AsyncGenerator {
  try {
    for (;;) {
      const { done, value } = await next();
      if (done === true) return value;
      yield value;
    }
  } finally {
    // If the link has closed, the other side's generator no longer needs to be ended.
    await end().catch(() => {});
  }
}
