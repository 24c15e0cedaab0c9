import { aborts, type Ballot, compareBallots, compatible } from "../ballot.ts";
import type { Message } from "../message.ts";
import { nodeKey } from "../quorum-set.ts";
import type { Topic } from "../topic.ts";
import type { Compare } from "../value-set.ts";

/** What one node has promised in one slot. */
interface Promises {
  /** Its highest vote to prepare, which aborts every lower ballot with other values. */
  prepared?: Ballot<number>;
  /** Its lowest vote to commit that it has not accepted as aborted. */
  voted?: Ballot<number> | undefined;
  /** The ballot that it has accepted as committed. */
  accepted?: Ballot<number>;
}

/**
 * Checks each node's statements against its earlier ones, using only what its peers can see. A contradiction needs a rare
 * schedule to become a fork, so this finds far more faults than a comparison of ledgers does.
 */
export class VoteAudit {
  readonly #compare: Compare<number>;
  readonly #promises = new Map<string, Promises>();
  readonly #contradicted = new Set<bigint>();

  constructor(compare: Compare<number>) {
    this.#compare = compare;
  }

  /** The number of slots in which a node contradicted itself. */
  get contradictions(): number {
    return this.#contradicted.size;
  }

  record({ sender, slotIndex, topic }: Message<number>): void {
    const key = `${nodeKey(sender)} ${slotIndex}`;
    const promises = this.#promises.get(key) ?? {};
    this.#promises.set(key, promises);
    if (!this.#honors(promises, topic)) this.#contradicted.add(slotIndex);
  }

  /** Returns whether a statement is consistent with the promises, and adds its own to them. */
  #honors(promises: Promises, topic: Topic<number>): boolean {
    const compare = this.#compare;
    if (topic.kind === "nominate") return true;
    if (topic.kind === "commit" || topic.kind === "externalize") {
      const ballot = topic.kind === "commit" ? topic.b : topic.c;
      promises.accepted ??= ballot;
      return compatible(promises.accepted, ballot, compare);
    }
    const { b, p, pp, cn } = topic;
    const { prepared, voted, accepted } = promises;
    if (accepted !== undefined || (prepared !== undefined && compareBallots(b, prepared, compare) < 0))
      return false;
    promises.prepared = b;
    const stands = voted !== undefined && !aborts(p, voted, compare) && !aborts(pp, voted, compare);
    promises.voted = stands ? voted : cn > 0 ? { counter: cn, values: b.values } : undefined;
    return !stands || compatible(voted, b, compare);
  }
}
