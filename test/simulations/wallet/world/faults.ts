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

/** The odds of the faults that apply only if wallets follow blocks. `adversaries/proxy.ts` describes the attacks. */
const FOLLOWING_ODDS = {
  alteredContents: 6,
  inventedBlocks: 20,
  replayedContents: 12,
  otherAuthority: 15,
  withheldContents: 10,
  /** Fog view receives no blocks for a while. */
  ingestOutage: 15,
  /** Like `ingestOutage`, but Fog view then reports those blocks as missed, and changes all search keys. */
  lostIngressKey: 15,
  /** Fog view counts a block, but delivers one of its records several blocks later or never. */
  lateRecord: 1,
};

/** The odds that a request for a verified block starts one of the faults in `archives.ts`. */
const ARCHIVE_ODDS = { slowArchive: 4, laggingArchive: 4, deadArchive: 6 };

const ALL_ODDS = { ...ODDS, ...FOLLOWING_ODDS, ...ARCHIVE_ODDS };

export type Fault = keyof typeof ALL_ODDS;

export const FAULTS = Object.keys(ODDS).filter((name): name is Fault => name in ODDS);
export const FOLLOWING_FAULTS = Object.keys(FOLLOWING_ODDS).filter(
  (name): name is Fault => name in FOLLOWING_ODDS,
);
export const ARCHIVE_FAULTS = Object.keys(ARCHIVE_ODDS).filter((name): name is Fault => name in ARCHIVE_ODDS);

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
    if (!this.isActive || !this.#enabled.has(fault) || !this.#random.once(ALL_ODDS[fault])) return false;
    this.count++;
    return true;
  }
}
