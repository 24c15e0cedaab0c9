import { fakeFogHint, type TxOut } from "@mobilecoin-ts/transaction";
import { ADVERSARY_COINS } from "../world/fixtures.ts";
import type { World } from "../world/world.ts";
import { counterfeitOf, type Purse } from "./purse.ts";

/**
 * Starts an adversary who has no keys but sees every transaction that leaves a wallet. The adversary has two attacks.
 * It can block a transaction by adding outputs with the same public keys to the ledger first, or it can submit the
 * transaction late, when the wallet may already have abandoned it.
 */
export function startObserver(world: World, purse: Purse): void {
  const { random, faults, ledger, plan } = world;
  let attacksLeft = 1 + random.below(4);
  const imitate = (original: TxOut) => {
    const targetKey = random.once(2) ? original.targetKey : ADVERSARY_COINS[0]!.targetKey;
    const eFogHint = random.once(2) ? original.eFogHint : fakeFogHint(world.bytes);
    return counterfeitOf({ ...original, targetKey, eFogHint }, world);
  };
  world.eavesdroppers.push(async ({ outputs }, signed) => {
    if (signed !== undefined && random.once(2)) {
      await world.sleepUpTo(Number(plan.tombstoneDistance));
      world.log("observer", `submits ${world.nameOf(signed.prefix)}: ${ledger.submit(signed) ?? "accepted"}`);
    } else if (faults.isActive && attacksLeft-- > 0) {
      const targets = random.once(2) ? outputs : [random.pick(outputs)];
      if (random.once(4)) await world.sleepUpTo(2);
      purse.submit("observer", targets.map(imitate));
    }
  });
}
