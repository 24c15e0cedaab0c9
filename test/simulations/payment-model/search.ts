/** A breadth-first search of a transition system. It knows nothing about payments. */

/** Selects one of several possibilities. The search repeats the transition with each of the others. */
export type Choose = <Option>(options: readonly Option[]) => Option;

interface Transition<State> {
  readonly state: State;
  /** What happened, as readable lines. */
  readonly log: readonly string[];
}

export interface System<State, Violation> {
  readonly initial: State;
  /** Returns a string that is the same for two states only if they behave alike. */
  identify(state: State): string;
  /** Runs one atomic step. It must be deterministic apart from `choose`. */
  advance(state: State, choose: Choose): Promise<Transition<State>>;
  findViolation(state: State): Violation | undefined;
}

export interface SearchResult<Violation> {
  readonly states: number;
  readonly transitions: number;
  /** Every distinct line that a transition logged. */
  readonly lines: ReadonlySet<string>;
  /** A violation that takes the fewest steps, with the log of each step. The search stops when it finds one. */
  readonly counterexample?: { readonly violation: Violation; readonly steps: readonly (readonly string[])[] };
}

interface Node<State> extends Transition<State> {
  readonly parent?: Node<State>;
}

/** Visits every reachable state, or stops at the first violation. */
export async function search<State, Violation>(
  system: System<State, Violation>,
): Promise<SearchResult<Violation>> {
  const visited = new Set([system.identify(system.initial)]);
  const lines = new Set<string>();
  const queue: Node<State>[] = [{ state: system.initial, log: [] }];
  let transitions = 0;
  for (const parent of queue) {
    const choices = new Choices();
    do {
      const { state, log } = await system.advance(parent.state, choices.choose);
      transitions++;
      for (const line of log) lines.add(line);
      const id = system.identify(state);
      if (visited.has(id)) continue;
      visited.add(id);
      const node = { state, log, parent };
      queue.push(node);
      const violation = system.findViolation(state);
      if (violation !== undefined)
        return {
          states: visited.size,
          transitions,
          lines,
          counterexample: { violation, steps: trace(node) },
        };
    } while (choices.next());
  }
  return { states: visited.size, transitions, lines };
}

function trace<State>({ parent, log }: Node<State>): (readonly string[])[] {
  return parent === undefined ? [] : [...trace(parent), log];
}

/** Enumerates every sequence of choices that a transition can make, like an odometer. */
class Choices {
  readonly #path: { index: number; readonly count: number }[] = [];
  #depth = 0;

  readonly choose: Choose = (options) => {
    this.#path[this.#depth] ??= { index: 0, count: options.length };
    return options[this.#path[this.#depth++]!.index]!;
  };

  /** Moves to the next sequence. Returns false if there is none. */
  next(): boolean {
    this.#depth = 0;
    for (let last = this.#path.at(-1); last !== undefined; last = this.#path.at(-1)) {
      if (++last.index < last.count) return true;
      this.#path.pop();
    }
    return false;
  }
}
