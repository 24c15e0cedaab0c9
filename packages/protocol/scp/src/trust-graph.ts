import type { Message } from "./message.ts";
import type { Narrow } from "./narrowing.ts";
import { nodeKey, type QuorumSet } from "./quorum-set.ts";

export interface Found<State> {
  /** The `nodeKey` of each node, in the order found. */
  readonly nodes: ReadonlySet<string>;
  /** The state that every node in the set supports. */
  readonly state: State;
}

/** A quorum set whose nodes are identified by index. */
interface NumberedSet {
  readonly threshold: number;
  readonly members: readonly (number | NumberedSet)[];
}

const LOCAL = 0;
const ABSENT = -1;

/**
 * The number of member visits after which a search stops trying to match the reference's result. This is far more than
 * a 100-node network needs, so only a Byzantine node can cause a search to reach it.
 */
const MAX_STEPS = 1_000_000;

/** The known trust relationships: the local quorum set and the quorum set in each other node's latest message. */
export class TrustGraph<V> {
  readonly #numbers = new Map<string, number>();
  readonly #keys: string[] = [];
  readonly #local: NumberedSet;
  /** The latest messages, by node index. */
  readonly #messages: (Message<V> | undefined)[] = [];
  readonly #sets: (NumberedSet | undefined)[] = [];

  constructor(localKey: string, quorumSet: QuorumSet) {
    this.#numberOf(localKey);
    this.#local = this.#numbered(quorumSet);
  }

  /** Stores a message, replacing the sender's previous one. */
  hear(message: Message<V>): void {
    const number = this.#numberOf(nodeKey(message.sender));
    const previous = this.#messages[number];
    this.#messages[number] = message;
    if (previous?.quorumSet !== message.quorumSet) this.#sets[number] = this.#numbered(message.quorumSet);
  }

  /**
   * Finds the first quorum that contains the local node. The search is greedy, follows the configured order, and never
   * backtracks over a successful choice (04 section 2.2). The local node's own messages are not tested.
   *
   * A naive search takes exponential time if subsearches fail late. This search starts a subsearch only if some part
   * of the state can complete it, which does not change the result. If the search still exceeds `maxSteps`, it
   * considers only the first part that a quorum supports. The result is still a quorum, but possibly not the one that
   * the reference would eventually find.
   */
  quorum<State, Part>(
    narrow: Narrow<V, State, Part>,
    state: State,
    maxSteps = MAX_STEPS,
  ): Found<State> | undefined {
    // Fast path: most searches run before enough nodes have sent a matching message.
    if (!isEnough(this.#local, this.#messages, (message) => narrow.narrow(message, state) !== undefined))
      return undefined;
    const all = this.#factions(narrow, state);
    const search = new QuorumSearch(this.#local, this.#sets, all);
    const order = search.run(maxSteps);
    if (order === undefined) return undefined;
    let left = state;
    for (const number of order) left = narrow.narrow(this.#messages[number] as Message<V>, left) as State;
    return { nodes: this.#keysOf([LOCAL, ...order]), state: left };
  }

  /**
   * Finds the first blocking set in configured order: a set of nodes without which the local quorum set cannot be
   * satisfied (04 section 2.2).
   */
  blocking<State, Part>(narrow: Narrow<V, State, Part>, state: State): Found<State> | undefined {
    const order: number[] = [];
    const left = this.#blockingOf(this.#local, narrow, state, order);
    return left === undefined ? undefined : { nodes: this.#keysOf(order), state: left.state };
  }

  /**
   * Returns the nodes that accept each part of a state, as flags by node index. Parts with the same supporters share
   * one faction.
   */
  #factions<State, Part>(narrow: Narrow<V, State, Part>, state: State): readonly Uint8Array[] {
    const messages = this.#messages.filter(
      (message, number): message is Message<V> => number !== LOCAL && message !== undefined,
    );
    const factions = narrow.parts(state, messages).map((part) => {
      const supporters = new Uint8Array(this.#keys.length);
      for (let number = LOCAL + 1; number < this.#messages.length; number++) {
        const message = this.#messages[number];
        if (message !== undefined && narrow.accepts(message, part)) supporters[number] = 1;
      }
      return supporters;
    });
    // A state without parts has no supporters. Return one empty faction, which can still satisfy an empty quorum set.
    if (factions.length === 0) return [new Uint8Array(this.#keys.length)];
    if (factions.length === 1) return factions;
    return [...new Map(factions.map((faction) => [faction.join(""), faction])).values()];
  }

  #blockingOf<State, Part>(
    { threshold, members }: NumberedSet,
    narrow: Narrow<V, State, Part>,
    start: State,
    order: number[],
  ): { readonly state: State } | undefined {
    let needed = members.length - threshold + 1;
    let state = start;
    const mark = order.length;
    for (let i = 0; needed > 0 && needed <= members.length - i; i++) {
      const member = members[i] as number | NumberedSet;
      if (typeof member === "number") {
        const message = this.#messages[member];
        const narrowed = message === undefined ? undefined : narrow.narrow(message, state);
        if (narrowed === undefined) continue;
        state = narrowed;
        order.push(member);
      } else {
        const next = this.#blockingOf(member, narrow, state, order);
        if (next === undefined) continue;
        state = next.state;
      }
      needed -= 1;
    }
    if (needed === 0) return { state };
    order.length = mark;
    return undefined;
  }

  #numberOf(key: string): number {
    const known = this.#numbers.get(key);
    if (known !== undefined) return known;
    const number = this.#keys.push(key) - 1;
    this.#numbers.set(key, number);
    return number;
  }

  #numbered({ threshold, members }: QuorumSet): NumberedSet {
    return {
      threshold,
      members: members.map((member) => {
        if (member.kind === "absent") return ABSENT;
        return member.kind === "node" ? this.#numberOf(nodeKey(member.node)) : this.#numbered(member.set);
      }),
    };
  }

  #keysOf(numbers: readonly number[]): ReadonlySet<string> {
    return new Set(numbers.map((number) => this.#keys[number] as string));
  }
}

/**
 * Returns whether the local node and the nodes whose messages pass `test` satisfy a set, ignoring those nodes' own
 * quorum sets.
 */
function isEnough<V>(
  { threshold, members }: NumberedSet,
  messages: readonly (Message<V> | undefined)[],
  test: (message: Message<V>) => boolean,
): boolean {
  let needed = threshold;
  for (let i = 0; needed > 0 && needed <= members.length - i; i++) {
    const member = members[i] as number | NumberedSet;
    if (typeof member !== "number") {
      if (isEnough(member, messages, test)) needed -= 1;
    } else {
      const message = messages[member];
      if (member === LOCAL || (message !== undefined && test(message))) needed -= 1;
    }
  }
  return needed <= 0;
}

/**
 * The greedy quorum search, expressed in factions. A faction is the set of nodes that accept one part of the state, and
 * a state is a list of factions. Parts with the same supporters can never be separated, so they count as one faction.
 */
class QuorumSearch {
  readonly #local: NumberedSet;
  readonly #sets: readonly (NumberedSet | undefined)[];
  readonly #factions: readonly Uint8Array[];
  /** For each faction, the nodes that can be in a quorum with the local node. The local node is always included. */
  readonly #holding: readonly Uint8Array[];
  /** The nodes found so far, as flags. `#order` lists them in order, excluding the local node. */
  readonly #found: Uint8Array;
  readonly #order: number[] = [];
  /**
   * For each faction, the number of found nodes that are not in `#holding`. While that number is zero, `#holding` does
   * not need to be recomputed.
   */
  readonly #outsiders: number[];
  #stepsLeft = Number.POSITIVE_INFINITY;

  constructor(
    local: NumberedSet,
    sets: readonly (NumberedSet | undefined)[],
    factions: readonly Uint8Array[],
  ) {
    this.#local = local;
    this.#sets = sets;
    this.#factions = factions;
    this.#found = new Uint8Array(factions[0]?.length ?? 1);
    this.#found[LOCAL] = 1;
    this.#outsiders = factions.map(() => 0);
    this.#holding = factions.map((faction) => this.#largestHolding(faction));
  }

  /**
   * Returns the node indices of the quorum in the order found, excluding the local node, or undefined if there is no
   * quorum.
   */
  run(maxSteps: number): readonly number[] | undefined {
    const all = this.#factions.map((_, faction) => faction);
    const viable = all.filter((faction) => this.#isSatisfied(this.#local, this.#holdingOf(faction)));
    const [first] = viable;
    if (first === undefined) return undefined;
    this.#stepsLeft = maxSteps;
    const left = this.#satisfy(this.#local, all, viable);
    if (left === undefined && this.#stepsLeft < 0) {
      this.#stepsLeft = Number.POSITIVE_INFINITY;
      this.#satisfy(this.#local, [first], [first]);
      return this.#order;
    }
    return left === undefined ? undefined : this.#order;
  }

  /**
   * Satisfies a set and returns the remaining factions. If that is impossible, it undoes its changes and returns
   * undefined.
   */
  #satisfy(
    { threshold, members }: NumberedSet,
    start: readonly number[],
    viable: readonly number[],
  ): readonly number[] | undefined {
    const mark = this.#order.length;
    let state = start;
    let needed = threshold;
    for (let i = 0; needed > 0 && needed <= members.length - i; i++) {
      this.#stepsLeft -= 1;
      if (this.#stepsLeft < 0) break;
      const next = this.#withMember(members[i] as number | NumberedSet, state);
      if (next === undefined) continue;
      needed -= 1;
      // This choice may have eliminated every faction that could have satisfied the set.
      if (next.length < state.length && needed > 0 && !next.some((faction) => viable.includes(faction)))
        break;
      state = next;
    }
    if (needed === 0) return state;
    this.#backtrackTo(mark);
    return undefined;
  }

  #withMember(member: number | NumberedSet, state: readonly number[]): readonly number[] | undefined {
    if (typeof member !== "number") {
      const viable = state.filter((faction) => this.#isSatisfied(member, this.#holdingOf(faction)));
      return viable.length === 0 ? undefined : this.#satisfy(member, state, viable);
    }
    if (member === ABSENT) return undefined;
    if (this.#found[member] === 1) return state;
    const set = this.#sets[member];
    if (set === undefined) return undefined;
    if (state.length === 1) {
      // Fast path for the common case, which avoids allocating two lists.
      const faction = state[0] as number;
      if (this.#factions[faction]?.[member] !== 1 || this.#holdingOf(faction)[member] !== 1) return undefined;
      return this.#descend(member, set, state, state);
    }
    const narrowed = state.filter((faction) => this.#factions[faction]?.[member] === 1);
    const viable = narrowed.filter((faction) => this.#holdingOf(faction)[member] === 1);
    if (viable.length === 0) return undefined;
    return this.#descend(member, set, narrowed, viable);
  }

  #descend(
    member: number,
    set: NumberedSet,
    state: readonly number[],
    viable: readonly number[],
  ): readonly number[] | undefined {
    const mark = this.#order.length;
    this.#add(member);
    const next = this.#satisfy(set, state, viable);
    if (next === undefined) this.#backtrackTo(mark);
    return next;
  }

  #add(number: number): void {
    this.#found[number] = 1;
    this.#order.push(number);
    this.#countOutsider(number, 1);
  }

  #backtrackTo(mark: number): void {
    for (const number of this.#order.splice(mark)) {
      this.#found[number] = 0;
      this.#countOutsider(number, -1);
    }
  }

  #countOutsider(number: number, change: number): void {
    for (let faction = 0; faction < this.#holding.length; faction++) {
      if (this.#holding[faction]?.[number] === 1) continue;
      this.#outsiders[faction] = (this.#outsiders[faction] as number) + change;
    }
  }

  #holdingOf(faction: number): Uint8Array {
    return this.#outsiders[faction] === 0
      ? (this.#holding[faction] as Uint8Array)
      : this.#largestHolding(this.#factions[faction] as Uint8Array);
  }

  /**
   * Returns the largest subset of a faction whose nodes satisfy each other's quorum sets, treating the nodes found so
   * far as satisfied. Any search that ends with this faction in its state finds only nodes from the returned set. With
   * a single faction, a greedy search succeeds for a member if and only if the member is in the returned set.
   */
  #largestHolding(faction: Uint8Array): Uint8Array {
    const holding = faction.slice();
    holding[LOCAL] = 1;
    for (const number of this.#order) holding[number] = 1;
    for (let changed = true; changed;) {
      changed = false;
      for (let number = 0; number < holding.length; number++) {
        if (holding[number] === 0 || this.#found[number] === 1) continue;
        const set = this.#sets[number];
        if (set !== undefined && this.#isSatisfied(set, holding)) continue;
        holding[number] = 0;
        changed = true;
      }
    }
    return holding;
  }

  #isSatisfied({ threshold, members }: NumberedSet, holding: Uint8Array): boolean {
    let needed = threshold;
    let i = 0;
    for (; needed > 0 && needed <= members.length - i; i++) {
      const member = members[i] as number | NumberedSet;
      if (typeof member === "number" ? holding[member] === 1 : this.#isSatisfied(member, holding))
        needed -= 1;
    }
    this.#stepsLeft -= i;
    return needed === 0;
  }
}
