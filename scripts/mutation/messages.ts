import type { Mutant } from "./mutants.ts";

/** The name of the `BroadcastChannel` between the test process's main thread and its Vitest worker. */
export const CHANNEL = "mutation-testing";

/** A request to run one test file until its first failure. */
export interface RunRequest {
  readonly file: string;
  /** The positions of the tests to run, in declaration order. Default: all tests. */
  readonly tests?: readonly number[] | undefined;
  /** The mutant to activate. Without one, the run measures coverage. */
  readonly mutant?: Mutant & {
    readonly url: string;
    /** The number of executions after which the mutant throws, which ends an infinite loop. */
    readonly hitLimit: number;
  };
}

/** The number of times that the code of each mutant ran, keyed by mutant id. */
export type Hits = Readonly<Record<string, number>>;

export interface RunResult {
  /** The first failure. It has no position if it occurred outside of a test. */
  readonly failure: { readonly position?: number; readonly message: string } | undefined;
  readonly milliseconds: number;
  /** The hits outside of tests: while modules load, and in `describe` and `beforeAll` callbacks. */
  readonly setupHits: Hits;
  readonly tests: readonly {
    readonly position: number;
    readonly milliseconds: number;
    readonly hits: Hits;
  }[];
  readonly residentBytes: number;
}
