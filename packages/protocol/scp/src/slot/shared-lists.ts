import type { Ballot } from "../ballot.ts";
import type { Message } from "../message.ts";
import type { Topic } from "../topic.ts";
import { type Compare, compareSequences } from "../value-set.ts";

/** The number of distinct lists that are remembered. The oldest is forgotten first. */
const MAX_LISTS = 32;

/**
 * Replaces equal lists of values with one array. A slot compares the same few lists thousands of times, and comparing
 * an array with itself takes constant time. Sharing affects only speed, never a result.
 */
export class SharedLists<V> {
  readonly #compare: Compare<V>;
  readonly #lists: (readonly V[])[] = [];

  constructor(compare: Compare<V>) {
    this.#compare = compare;
  }

  /** Returns the remembered list that equals `list`, or remembers and returns `list`. */
  share(list: readonly V[]): readonly V[] {
    const known = this.#lists.findLast(
      (other) => other.length === list.length && compareSequences(other, list, this.#compare) === 0,
    );
    if (known !== undefined) return known;
    if (this.#lists.push(list) > MAX_LISTS) this.#lists.shift();
    return list;
  }

  /** Returns an equal message whose lists are shared. */
  shareMessage(message: Message<V>): Message<V> {
    return { ...message, topic: this.#shareTopic(message.topic) };
  }

  #shareTopic(topic: Topic<V>): Topic<V> {
    if (topic.kind === "externalize") return { ...topic, c: this.#shareBallot(topic.c) };
    if (topic.kind === "nominate") return { ...topic, x: this.share(topic.x), y: this.share(topic.y) };
    const b = this.#shareBallot(topic.b);
    if (topic.kind === "commit") return { ...topic, b };
    const p = topic.p && this.#shareBallot(topic.p);
    const pp = topic.pp && this.#shareBallot(topic.pp);
    if (topic.kind === "prepare") return { ...topic, b, p, pp };
    return { ...topic, x: this.share(topic.x), y: this.share(topic.y), b, p, pp };
  }

  #shareBallot({ counter, values }: Ballot<V>): Ballot<V> {
    return { counter, values: this.share(values) };
  }
}
