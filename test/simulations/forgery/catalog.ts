import { crc32 } from "node:zlib";
import type { Forgeries, Forgery } from "./forgery.ts";
import { AMOUNTS } from "./rules/amounts.ts";
import { DIGESTS } from "./rules/digests.ts";
import { LAST_POSITIONS } from "./rules/last-positions.ts";
import { MEMBERSHIP } from "./rules/membership.ts";
import { OFFERS } from "./rules/offers.ts";
import { RANGES } from "./rules/ranges.ts";
import { RINGS } from "./rules/rings.ts";
import { STRUCTURE } from "./rules/structure.ts";
import { sampleVariants, VARIANTS, type Variant } from "./variants.ts";

export const FORGERIES: Forgeries = {
  ...RINGS,
  ...DIGESTS,
  ...RANGES,
  ...AMOUNTS,
  ...MEMBERSHIP,
  ...OFFERS,
  ...STRUCTURE,
  ...LAST_POSITIONS,
};

/** Returns the variants that a forgery applies to. */
export function listVariants({ needs = [] }: Forgery): Variant[] {
  return VARIANTS.filter((variant) => needs.every((condition) => condition(variant)));
}

/**
 * The cases that the tests run. A forgery's sample depends on its name, so adding a forgery does not change the others.
 * In a mutation run, a seed is an index into this list.
 */
export const CASES = Object.entries(FORGERIES).flatMap(([name, forgery]) =>
  sampleVariants(listVariants(forgery), forgery.samples ?? 3, crc32(name)).map((variant, i, sample) => ({
    name,
    forgery,
    variant,
    isQuick: i >= (forgery.fullSamples ?? 0),
    // The unit tier runs each forgery's last case, and the slow tier runs the others.
    tier: i === sample.length - 1 ? "unit" : "slow",
  })),
);
