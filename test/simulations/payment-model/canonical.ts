/**
 * Identifies values by their complete contents. The search merges two states only if they have the same id, and an id
 * depends on every field, including fields that are added to the product later. A value that cannot be described
 * completely is rejected.
 */
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { Scalar } from "@mobilecoin-ts/curve";

/** A table of distinct immutable values. Equal values share one id and one instance. */
export class ValueTable {
  readonly #idsByInstance = new Map<unknown, number>();
  readonly #idsByContents = new Map<string, number>();
  readonly #instances: unknown[] = [];

  /**
   * Returns a number that is the same for equal values. Functions are equal only if they are identical, and a field that
   * is undefined equals a missing one.
   *
   * @throws Error if the value contains an instance of an unknown class.
   */
  identify(value: unknown): number {
    const known = this.#idsByInstance.get(value);
    if (known !== undefined) return known;
    if (typeof value !== "object" || value === null) return this.#add(value);
    const contents = this.#describe(value);
    let id = this.#idsByContents.get(contents);
    if (id === undefined) {
      id = this.#add(this.#shareParts(value));
      this.#idsByContents.set(contents, id);
    }
    return id;
  }

  /** Returns the shared instance that equals `value`. Identifying it again takes a single lookup. */
  share<Value>(value: Value): Value {
    return this.#instances[this.identify(value)] as Value;
  }

  /** Returns a version of a pure function that runs once for each distinct argument. */
  memoize<Argument, Result>(compute: (argument: Argument) => Result): (argument: Argument) => Result {
    const results = new Map<number, { readonly result: Result }>();
    return (argument) => {
      const id = this.identify(argument);
      const known = results.get(id) ?? { result: compute(this.share(argument)) };
      results.set(id, known);
      return known.result;
    };
  }

  #add(instance: unknown): number {
    this.#idsByInstance.set(instance, this.#instances.length);
    return this.#instances.push(instance) - 1;
  }

  #describe(value: object): string {
    if (Array.isArray(value)) return `[${value.map((item) => this.identify(item))}`;
    if (isPlain(value)) {
      let contents = "{";
      for (const name of Object.keys(value).sort()) {
        if (value[name] !== undefined) contents += `${this.identify(name)}:${this.identify(value[name])},`;
      }
      return contents;
    }
    if (value instanceof Uint8Array) return `bytes ${bytesToHex(value)}`;
    if (value instanceof Scalar) return `scalar ${bytesToHex(value.toBytes())}`;
    if (value instanceof Map) return `map ${this.identify([...value])}`;
    if (value instanceof Error)
      return `error ${this.identify([value.constructor, value.message, value.cause, { ...value }])}`;
    throw new Error(`cannot compare instances of ${value.constructor.name}; add the class to ValueTable`);
  }

  #shareParts(value: object): object {
    if (Array.isArray(value)) return value.map((item) => this.share(item));
    if (!isPlain(value)) return value;
    const shared = { ...value };
    for (const name of Object.keys(shared)) shared[name] = this.share(shared[name]);
    return shared;
  }
}

function isPlain(value: object): value is Record<string, unknown> {
  return Object.getPrototypeOf(value) === Object.prototype;
}
