import { FuzzRandom } from "../../fuzz/random.ts";
import type { Plan } from "../plan.ts";
import { FAULTS } from "../world/faults.ts";
import { CHAT_COINS, CHAT_MERGE_COINS, CHAT_SECOND_TOKEN_COINS } from "../world/fixtures.ts";

/** The wallet simulation's features that also apply to a chat, with their odds as 1 in N. */
const FEATURE_ODDS = [
  ["secondProcess", 2],
  ["crashes", 1.5],
  ["storeLoss", 2],
  ["paged", 3],
  ["secondToken", 2],
  ["merges", 3],
] as const;

export function planChat(seed: number): Plan {
  const random = new FuzzRandom(seed, 0);
  const faultOdds = random.pick([3, 6, 12]);
  const hasFog = random.once(3);
  const features = new Set(FEATURE_ODDS.filter(([, odds]) => random.once(odds)).map(([feature]) => feature));
  return {
    hasRealProofs: false,
    hasFog,
    features,
    faults: FAULTS.filter(() => random.once(faultOdds)),
    funds: [
      ...CHAT_COINS,
      ...(features.has("secondToken") ? CHAT_SECOND_TOKEN_COINS : []),
      ...(features.has("merges") ? CHAT_MERGE_COINS : []),
    ],
    tombstoneDistance: BigInt(6 + random.below(25)),
  };
}
