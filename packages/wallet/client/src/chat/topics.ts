/** Marks a result as outdated. */
export type Observer = () => void;

/**
 * Records which results depend on which facts, so that a change costs time only for the results that read it. An observer
 * is called once, and observes its facts again when its result is recomputed.
 */
export class Topics {
  readonly #observers = new Map<string, Set<Observer>>();

  observe(topic: string, observer: Observer | undefined): void {
    if (observer !== undefined)
      this.#observers.set(topic, (this.#observers.get(topic) ?? new Set()).add(observer));
  }

  fire(topic: string): void {
    const observers = this.#observers.get(topic) ?? [];
    this.#observers.delete(topic);
    for (const observer of observers) observer();
  }

  fireAll(): void {
    for (const topic of [...this.#observers.keys()]) this.fire(topic);
  }
}

/** Joins the parts of a topic or an id. User ids can contain any separator. */
export function name(...parts: readonly (string | bigint | undefined)[]): string {
  return JSON.stringify(parts.map(String));
}

/** Lists of values by topic. */
export class TopicLists<Value> {
  readonly #topics = new Topics();
  readonly #lists = new Map<string, Set<Value>>();

  list(topic: string, observer?: Observer): readonly Value[] {
    this.#topics.observe(topic, observer);
    return [...(this.#lists.get(topic) ?? [])];
  }

  add(topic: string, value: Value): void {
    this.#lists.set(topic, (this.#lists.get(topic) ?? new Set<Value>()).add(value));
    this.#topics.fire(topic);
  }

  remove(topic: string, value: Value): void {
    const values = this.#lists.get(topic);
    if (values?.delete(value) && values.size === 0) this.#lists.delete(topic);
    this.#topics.fire(topic);
  }

  clear(): void {
    this.#lists.clear();
    this.#topics.fireAll();
  }
}

export function compare<Value extends string | number | bigint>(a: Value, b: Value): number {
  return a < b ? -1 : Number(a > b);
}
