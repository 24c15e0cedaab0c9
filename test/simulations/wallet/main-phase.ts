import { discardWaiting, payEqualAmounts, submitOneAttempt } from "./actors/attempts.ts";
import { payAndCancel } from "./actors/cancels.ts";
import type { Cast } from "./actors/cast.ts";
import { withdrawConcurrently } from "./actors/concurrent-merges.ts";
import { followBlocks } from "./actors/following.ts";
import { exchangeGift } from "./actors/gifts.ts";
import type { Invoices } from "./actors/invoices.ts";
import { runKeylessApp } from "./actors/keyless-app.ts";
import { mergeInRounds } from "./actors/merge-rounds.ts";
import { payOffline } from "./actors/offline-signing.ts";
import {
  adopt,
  merge,
  pay,
  payConcurrently,
  payWithEmptyKey,
  payWithoutKey,
  prepare,
} from "./actors/payments.ts";
import type { Program } from "./actors/program.ts";
import { recordEntries } from "./actors/read-entries.ts";
import { recover } from "./actors/recovery.ts";
import { runReviewingApp } from "./actors/reviewing-app.ts";
import { paySeries } from "./actors/series.ts";
import type { Session } from "./actors/session.ts";
import { acceptOffer, makeOffer } from "./actors/swaps.ts";
import { readVerifiedBlocks } from "./actors/verified-reads.ts";
import { startObserver } from "./adversaries/observer.ts";
import { Purse } from "./adversaries/purse.ts";
import { ViewKeyHolder } from "./adversaries/view-key-holder.ts";
import type { Feature } from "./plan.ts";

type Action = () => unknown;
type Operation = (session: Session, invoices: Invoices) => Promise<unknown>;

/** Faults stop after this many blocks, even if operations are still pending. */
const MAX_BLOCKS = 40;

/**
 * Runs the plan's operations and attacks at random times while faults are injected. Returns when all operations have
 * finished.
 */
export async function runMainPhase(cast: Cast): Promise<void> {
  const { world } = cast;
  const span = world.random.pick([1, 3, 6, 12]);
  world.faults.isActive = true;
  const actions = [...operationsOf(cast), ...attacksOn(cast)];
  const finished = Promise.all(actions.map((action) => world.sleepUpTo(span).then(action)));
  await Promise.race([finished, world.clock.sleep(MAX_BLOCKS * world.blockMs)]);
  world.faults.isActive = false;
  for (const program of cast.programs) program.cancelScheduledCrash();
  world.log("ledger", `faults stop at ${world.ledger.blockCount} blocks`);
  await finished;
}

function operationsOf(cast: Cast): Action[] {
  const { random, plan } = cast.world;
  if (plan.features.has("concurrentMerges")) return [() => withdrawConcurrently(cast)];
  if (plan.features.has("mergeRounds")) return [() => mergeInRounds(cast)];
  const run = (program: Program, operation: Operation) =>
    program.run(async (session) => {
      await operation(session, cast.invoices);
      session.recordSnapshot();
      if (random.once(4)) await recordEntries(session, false);
    });
  const bySigner = (operation: Operation) => () => run(cast.pickSigner(), operation);
  const watcher = cast.programs.find(({ device }) => device.custody === "offlineSigner");
  const loseStore = () => {
    if (!cast.world.faults.isActive) return;
    const { device } = cast.pickSigner();
    cast.world.log(device.store.name, "the store is lost");
    device.loseStore();
  };
  const upgrade = () => {
    cast.world.log("ledger", "the nodes restart with the next block version");
    cast.world.ledger.upgrade();
  };
  const byFeature: Partial<Record<Feature, Action[]>> = {
    prepare: Array.from({ length: 1 + random.below(2) }, () => bySigner(prepare)),
    concurrentCalls: [bySigner(payConcurrently)],
    emptyKey: [bySigner(payWithEmptyKey)],
    merges: [bySigner(merge)],
    adopt: [bySigner(adopt)],
    keyless: [bySigner(payWithoutKey)],
    keylessApp: [() => runKeylessApp(cast)],
    reviews: [() => runReviewingApp(cast)],
    equalAmounts: [() => payEqualAmounts(cast)],
    exactAttempt: [bySigner(submitOneAttempt)],
    waiting: [() => discardWaiting(cast)],
    cancels: [() => payAndCancel(cast)],
    series: [() => paySeries(cast)],
    gifts: [() => exchangeGift(cast)],
    swaps: [() => (random.once(3) ? makeOffer(cast) : acceptOffer(cast))],
    offline: [() => watcher && run(watcher, payOffline)],
    nonFogFunds: random.once(2) ? [bySigner(recover)] : [],
    storeLoss: [loseStore],
    upgrade: [upgrade],
    verifiedBlocks: [() => readVerifiedBlocks(cast)],
    following: [() => followBlocks(cast)],
  };
  return [
    ...Array.from({ length: 1 + random.below(Math.min(3, 1 + cast.programs.length)) }, () => bySigner(pay)),
    ...[...plan.features].flatMap((feature) => byFeature[feature] ?? []),
  ];
}

function attacksOn({ world, invoices }: Cast): Action[] {
  const { features } = world.plan;
  const purse = new Purse(world);
  if (features.has("observer")) startObserver(world, purse);
  if (!features.has("viewKeyHolder")) return [];
  const holder = new ViewKeyHolder(world, purse, invoices);
  if (world.random.once(3)) holder.forge();
  return world.random.once(2) ? [() => holder.forge()] : [];
}
