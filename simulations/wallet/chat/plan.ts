import { FuzzRandom } from "../../fuzz/random.ts";
import type { Plan } from "../plan.ts";
import { FAULTS } from "../world/faults.ts";
import { CHAT_COINS } from "../world/fixtures.ts";

/** The wallet simulation's features that also apply to a chat, with their odds as 1 in N. */
const FEATURE_ODDS = [
  ["secondProcess", 2],
  ["crashes", 1.5],
  ["storeLoss", 2],
  ["paged", 3],
] as const;

export function planChat(seed: number): Plan {
  const random = new FuzzRandom(seed, 0);
  const faultOdds = random.pick([3, 6, 12]);
  return {
    hasRealProofs: false,
    hasFog: random.once(3),
    features: new Set(FEATURE_ODDS.filter(([, odds]) => random.once(odds)).map(([feature]) => feature)),
    faults: FAULTS.filter(() => random.once(faultOdds)),
    funds: CHAT_COINS,
    tombstoneDistance: BigInt(6 + random.below(25)),
  };
}
