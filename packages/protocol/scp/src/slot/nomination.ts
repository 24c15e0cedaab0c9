import { acceptsNominated, type Message, votesOrAcceptsNominated } from "../message.ts";
import { valuesIn, when } from "../narrowing.ts";
import { nodeKey } from "../quorum-set.ts";
import { difference, groupByMembership, hasValue, union, type ValueSet } from "../value-set.ts";
import type { SlotConfig } from "./config.ts";
import type { HeardMessages } from "./heard-messages.ts";
import { nextLeader } from "./leader-election.ts";
import { SharedLists } from "./shared-lists.ts";
import type { NominationState } from "./state.ts";
import { BASE_INTERVAL_MS, type SlotTimers } from "./timers.ts";

/** The nomination protocol, which agrees on candidate values for a ballot (04 section 2.4.4). */
export class Nomination<V> {
  readonly #config: SlotConfig<V>;
  readonly #localKey: string;
  readonly #heard: HeardMessages<V>;
  readonly #timers: SlotTimers;
  readonly #lists: SharedLists<V>;
  #w: ValueSet<V>;
  #x: ValueSet<V>;
  #y: ValueSet<V>;
  #z: ValueSet<V>;
  #leaders: readonly string[];
  #round: number;

  constructor(
    config: SlotConfig<V>,
    heard: HeardMessages<V>,
    timers: SlotTimers,
    { w, x, y, z, leaders, round }: NominationState<V>,
    lists: SharedLists<V> = new SharedLists(config.rules.compare),
  ) {
    this.#lists = lists;
    this.#config = config;
    this.#localKey = nodeKey(config.local);
    this.#heard = heard;
    this.#timers = timers;
    this.#w = w;
    this.#x = x;
    this.#y = y;
    this.#z = z;
    this.#leaders = leaders;
    this.#round = round;
  }

  get state(): NominationState<V> {
    return {
      w: this.#w,
      x: this.#x,
      y: this.#y,
      z: this.#z,
      leaders: this.#leaders,
      round: this.#round,
    };
  }

  /** The duration of the current round, in milliseconds (04 section 2.4.2). */
  get timeoutMs(): number {
    return BASE_INTERVAL_MS * this.#round;
  }

  /** Whether any value is confirmed as nominated. */
  get isConfirmed(): boolean {
    return this.#z.length > 0;
  }

  /**
   * Returns the ballot values for the confirmed nominations, or undefined if there are none or they cannot be combined
   * yet.
   */
  combined(): readonly V[] | undefined {
    const values = this.isConfirmed ? this.#config.rules.combine(this.#z) : undefined;
    return values && this.#lists.share(values);
  }

  /** Adds valid values, which the local node votes for if it is a leader. */
  propose(values: ValueSet<V>): void {
    this.#w = union(this.#w, values, this.#config.rules.compare);
  }

  /** Handles a nomination timeout by starting a new round with an additional leader (04 sections 2.4.1 and 2.4.2). */
  timeout(): void {
    const { local, quorumSet, slotIndex } = this.#config;
    this.#timers.expire("nomination");
    this.#round += 1;
    const leaders = new Set(this.#leaders);
    this.#leaders = [...leaders.add(nextLeader(local, quorumSet, slotIndex, this.#round, leaders))];
  }

  /** Runs steps 1 to 4. Step 5 is `BallotProtocol.begin`. */
  step(): void {
    const { compare } = this.#config.rules;
    if (!this.#timers.isArmed("nomination")) this.#timers.arm("nomination", this.timeoutMs);
    if (!this.isConfirmed) this.#vote(this.#w, (message) => votesOrAcceptsNominated(message, compare));
    // A leader may have confirmed values with the help of nodes that have since stopped, or forgotten them in a restart.
    else if (!this.#config.countsAsReference) this.#vote([], acceptsNominated);
    this.#accept();
    this.#confirm();
  }

  /** Step 2: votes for the values that the leaders state, and for `own` if the local node is a leader. */
  #vote(own: ValueSet<V>, stated: (message: Message<V>) => ValueSet<V>): void {
    const { compare } = this.#config.rules;
    let votes = this.#leaders.includes(this.#localKey) ? own : [];
    for (const leader of this.#leaders) {
      const message = leader === this.#localKey ? undefined : this.#heard.from(leader);
      if (message !== undefined) votes = union(votes, stated(message), compare);
    }
    this.#x = union(this.#x, difference(votes, this.#y, compare), compare);
  }

  /** Step 3: moves newly accepted values from the voted set to the accepted set. */
  #accept(): void {
    const { compare } = this.#config.rules;
    const accepted = this.accepted();
    this.#x = difference(this.#x, accepted, compare);
    this.#y = union(this.#y, accepted, compare);
  }

  /** Returns the values that a blocking set accepts as nominated, or that a quorum votes for or accepts (step 3). */
  accepted(): ValueSet<V> {
    const { compare } = this.#config.rules;
    const others = this.#heard.all.filter(({ sender }) => nodeKey(sender) !== this.#localKey);
    const stated = [...new Set(others.map(acceptsNominated<V>))];
    const candidates = stated.reduce((all, set) => union(all, set, compare), []);
    // The values that the same nodes accept share one search.
    const unsupported = groupByMembership(candidates, stated, compare).filter((group) => {
      const accepts = when<V>((message) => hasValue(acceptsNominated(message), group[0] as V, compare));
      return this.#heard.blocking(accepts, true) === undefined;
    });
    const blocked = difference(candidates, unsupported.flat().sort(compare), compare);
    const votes = valuesIn<V>((message) => votesOrAcceptsNominated(message, compare), compare);
    return union(blocked, this.#heard.quorum(votes, this.#x)?.state ?? [], compare);
  }

  /** Step 4: confirms the accepted values that a quorum also accepts. */
  #confirm(): void {
    const { compare } = this.#config.rules;
    const pending = difference(this.#y, this.#z, compare);
    const confirmed = this.#heard.quorum(valuesIn(acceptsNominated, compare), pending);
    if (confirmed !== undefined) this.#z = union(this.#z, confirmed.state, compare);
  }
}
