import type { FuzzRandom } from "../../fuzz/random.ts";

/** The odds of each enabled fault, as 1 in N opportunities. */
const ODDS = {
  unreachable: 15,
  requestLost: 5,
  responseLost: 4,
  /** A node reports an error for a transaction that it forwards. */
  falseRejection: 4,
  /** A node reports success for a transaction that it drops or that is invalid. */
  falseAcceptance: 3,
  /** A node forwards a transaction several blocks late. */
  delayedProposal: 3,
  /** A server reports blocks that do not exist. */
  inflatedHeight: 6,
  lag: 2,
  fogRestart: 8,
  fogMissedBlock: 6,
  feeChange: 6,
  /** A process is suspended for several blocks around a store access. */
  stall: 20,
};

export type Fault = keyof typeof ODDS;

export const FAULTS = Object.keys(ODDS).filter((name): name is Fault => name in ODDS);

/** Decides when the faults that are enabled in a run occur. */
export class Faults {
  /** Whether faults and attacks can occur. They occur only in the main phase of a run. */
  isActive = false;
  count = 0;
  readonly #enabled: ReadonlySet<Fault>;
  readonly #random: FuzzRandom;

  constructor(enabled: readonly Fault[], random: FuzzRandom) {
    this.#enabled = new Set(enabled);
    this.#random = random;
  }

  occurs(fault: Fault): boolean {
    if (!this.isActive || !this.#enabled.has(fault) || !this.#random.once(ODDS[fault])) return false;
    this.count++;
    return true;
  }
}
