import type { TxOut } from "@mobilecoin-ts/transaction";
import { FuzzRandom } from "../fuzz/random.ts";
import { ARCHIVE_FAULTS, FAULTS, type Fault, FOLLOWING_FAULTS } from "./world/faults.ts";
import {
  FRAGMENTED_COINS,
  MAIN_COINS,
  NON_FOG_COINS,
  PARTNER_COINS,
  ROUND_COINS,
  SAVINGS_COINS,
  SECOND_TOKEN_COINS,
} from "./world/fixtures.ts";

/**
 * The odds that a run includes each feature, as 1 in N. Small random subsets keep runs short and let the chosen
 * features interact often. `offline` is rare because it computes real range proofs.
 */
const FEATURE_ODDS = {
  secondDevice: 2,
  secondProcess: 3,
  crashes: 3,
  storeLoss: 5,
  observer: 4,
  viewKeyHolder: 4,
  secondToken: 4,
  nonFogFunds: 5,
  batches: 2,
  otherTerms: 3,
  payOptions: 2,
  prepare: 3,
  concurrentCalls: 5,
  emptyKey: 12,
  burns: 12,
  merges: 12,
  gifts: 10,
  swaps: 7,
  adopt: 15,
  oldRelease: 10,
  offline: 25,
  keyless: 8,
  randomKeys: 3,
  equalAmounts: 8,
  exactAttempt: 12,
  waiting: 10,
  paged: 3,
  softReservations: 4,
  spendsUnverified: 3,
  upgrade: 10,
  series: 10,
  cancels: 5,
  keylessApp: 6,
};

/** The odds of a run with only concurrent payments that need merges. It has no faults, so every payment must succeed. */
const CONCURRENT_MERGES_ODDS = 25;

/** The odds of a run with only one round of merges, which crashes and faults interrupt. */
const MERGE_ROUNDS_ODDS = 25;

/** The odds of a run with an app that pays through reviews and views. */
const REVIEWS_ODDS = 6;

export type Feature =
  keyof typeof FEATURE_ODDS | "concurrentMerges" | "mergeRounds" | "reviews" | "following" | "verifiedBlocks";

const FEATURES = Object.keys(FEATURE_ODDS).filter(
  (name): name is keyof typeof FEATURE_ODDS => name in FEATURE_ODDS,
);

/** The configuration of one run. */
export interface Plan {
  /** Whether wallets compute real signatures and proofs, and the ledger verifies them. */
  readonly hasRealProofs: boolean;
  readonly hasFog: boolean;
  readonly features: ReadonlySet<Feature>;
  readonly faults: readonly Fault[];
  /** The outputs of block 1. */
  readonly funds: readonly TxOut[];
  readonly tombstoneDistance: bigint;
  /** The number of empty blocks after block 1. By default, there are none. */
  readonly emptyBlocks?: number;
  /** The duration of the handshake before each proposal. By default, there is none. */
  readonly handshakeMs?: number;
}

export function planOf(seed: number, hasRealProofs: boolean): Plan {
  const random = new FuzzRandom(seed, 0);
  const hasFog = random.once(3);
  const features = new Set<Feature>(FEATURES.filter((feature) => random.once(FEATURE_ODDS[feature])));
  const merging = new FuzzRandom(seed, 5);
  const kept = [...features].filter((feature) =>
    ["secondProcess", "paged", "softReservations"].includes(feature),
  );
  if (merging.once(CONCURRENT_MERGES_ODDS)) {
    return {
      hasRealProofs,
      hasFog,
      features: new Set(["concurrentMerges", ...kept]),
      faults: [],
      funds: FRAGMENTED_COINS,
      tombstoneDistance: 50n,
    };
  }
  if (merging.once(MERGE_ROUNDS_ODDS)) {
    return {
      hasRealProofs,
      hasFog,
      features: new Set(["mergeRounds", "crashes", ...kept]),
      faults: merging.once(2) ? FAULTS.filter(() => merging.once(4)) : [],
      funds: ROUND_COINS,
      tombstoneDistance: BigInt(5 + merging.below(5)),
    };
  }
  // A series matters most between devices, in particular if Fog cannot find the payments of one of them.
  if (features.has("series") && !random.once(4)) features.add("secondDevice").add("nonFogFunds");
  if (!hasFog) features.delete("nonFogFunds");
  if (features.has("oldRelease")) features.delete("randomKeys");
  // The oracle cannot tell the cancellations of two keys apart.
  if (!features.has("cancels") && new FuzzRandom(seed, 9).once(REVIEWS_ODDS)) features.add("reviews");
  const faultOdds = random.pick([2, 4, 8]);
  const faults = FAULTS.filter(() => random.once(faultOdds));
  // Enable the faults that make two processes race. A race requires a transaction to expire while one of the processes
  // is suspended.
  if (features.has("secondProcess") && random.once(3)) faults.push("stall", "falseAcceptance");
  const has = (...some: Feature[]) => some.some((feature) => features.has(feature));
  const plan = {
    hasRealProofs,
    hasFog,
    features,
    faults: [...new Set(faults)],
    funds: [
      ...(has("nonFogFunds") ? NON_FOG_COINS : []),
      ...MAIN_COINS.slice(
        0,
        has("merges", "swaps", "equalAmounts", "series") ? 3 : has("waiting") ? 1 : 1 + random.below(3),
      ),
      ...(has("secondToken", "swaps") ? SECOND_TOKEN_COINS.slice(random.below(2)) : []),
      ...(has("payOptions") && random.once(2) ? SAVINGS_COINS : []),
      ...(has("gifts", "swaps") ? PARTNER_COINS : []),
    ],
    tombstoneDistance: BigInt(3 + random.below(5)),
  };
  const following = new FuzzRandom(seed, 6);
  const followed = hasFog && !following.once(3) ? addFollowing(plan, following) : plan;
  const verifying = new FuzzRandom(seed, 8);
  return hasFog && verifying.once(3) ? addVerifiedBlocks(followed, verifying) : followed;
}

/** Adds a device that finds its outputs in verified blocks, and faults of its archives. */
function addVerifiedBlocks(plan: Plan, random: FuzzRandom): Plan {
  return {
    ...plan,
    features: new Set([...plan.features, "verifiedBlocks"]),
    faults: [...plan.faults, ...ARCHIVE_FAULTS.filter(() => !random.once(3))],
  };
}

/** Makes the plan's Fog wallets follow blocks. The run starts shortly before their catch-up at 32 blocks. */
function addFollowing(plan: Plan, random: FuzzRandom): Plan {
  return {
    ...plan,
    features: new Set([...plan.features, "following"]),
    faults: [...plan.faults, ...FOLLOWING_FAULTS.filter(() => random.once(2))],
    emptyBlocks: 16 + random.below(11),
  };
}

export function describePlan({ hasFog, features, faults }: Plan): string {
  const list = (names: Iterable<string>) => [...names].join(", ") || "none";
  return `${hasFog ? "Fog" : "no Fog"}; features: ${list(features)}; faults: ${list(faults)}`;
}
