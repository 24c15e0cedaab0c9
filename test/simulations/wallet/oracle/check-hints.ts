import { fogUserOf } from "../world/fog-hints.ts";
import { CHANGE, MAIN } from "../world/parties.ts";
import type { History, Violation } from "./history.ts";
import { openOutput } from "./read-ledger.ts";

/**
 * Checks that the default address gets the Fog records of exactly the default and change subaddresses. The Android SDK
 * fails on any other record, and misses records that go elsewhere.
 */
export function* checkHints({ exposures }: History): Iterable<Violation> {
  for (const txOut of exposures.flatMap(({ prefix }) => prefix.outputs)) {
    const user = fogUserOf(txOut);
    if (user === undefined) continue;
    const holder = openOutput(txOut)?.holder;
    if ((user === MAIN) === (holder === MAIN || holder === CHANGE)) continue;
    yield { property: "wrongHint", message: `an output to ${holder?.name} has a Fog hint for ${user.name}` };
  }
}
