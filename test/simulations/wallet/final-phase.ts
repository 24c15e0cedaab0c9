import type { Cast } from "./actors/cast.ts";
import { isGift } from "./actors/invoices.ts";
import { payAndConfirm } from "./actors/payments.ts";
import { recordEntries, recordLookups } from "./actors/read-entries.ts";
import { recover } from "./actors/recovery.ts";
import { recordFinalViews, resumeCancellations } from "./actors/reviewing-app.ts";
import { payRow } from "./actors/series.ts";
import { KEY_ERROR_CODES, type Session } from "./actors/session.ts";
import type { TransferIntent } from "./oracle/intent.ts";
import { TOP_UP_COINS } from "./world/fixtures.ts";

/**
 * The maximum number of attempts per payment. Several are needed because transactions from the main phase may still
 * expire or conflict.
 */
const MAX_ATTEMPTS = 5;
/** The maximum time to wait. It is longer than any transaction's lifetime plus the SDK's longest retry delay. */
const MAX_WAIT_MS = 30_000;
/** The maximum time for which a crashed process's payment stays `waiting`: its lease of 60 seconds, plus a margin. */
const MAX_LEASE_WAIT_MS = 65_000;

/**
 * Checks liveness after all faults have stopped. Each invoice must be either paid or rejected because of its
 * idempotency key, and every payment must reach a final status. The oracle decides afterwards whether those outcomes
 * were correct.
 */
export async function runFinalPhase(cast: Cast): Promise<void> {
  const { world, invoices } = cast;
  await world.clock.sleep(world.blockMs);
  let isToppedUp = false;
  const payWithRetries = async (session: Session, intent: TransferIntent) => {
    const pay = invoices.series.includes(intent) ? payRow : payAndConfirm;
    let code: string | undefined;
    for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      code = await pay(session, invoices, intent);
      if (
        (code === "IdempotencyKeyContested" && attempt === 0) ||
        (code === "UnknownOutput" && isGift(intent))
      ) {
        // The documented remedy for a Fog wallet is to run the recovery scan.
        await recover(session);
        continue;
      }
      if (code === undefined || KEY_ERROR_CODES.includes(code)) return;
      if (code === "InsufficientFunds" && !isToppedUp) {
        isToppedUp = true;
        world.mint(TOP_UP_COINS);
      } else await world.clock.sleep(Number(world.plan.tombstoneDistance) * world.blockMs);
    }
    session.fail("blocked", `"${intent.key}" still fails with ${code} after faults have stopped`);
  };
  for (const intent of [...invoices.keyed, ...invoices.series]) {
    await (isGift(intent) ? cast.pickSpender() : cast.pickSigner()).run((session) =>
      payWithRetries(session, intent),
    );
  }
  await Promise.all(
    cast.programs.filter(({ hasStarted }) => hasStarted).map((program) => program.run(awaitEnds)),
  );
  // Give any transactions that an adversary still holds a last chance to land.
  const { exposures } = world.history;
  while (exposures.some(({ prefix }) => prefix.tombstoneBlock > world.ledger.blockCount)) {
    await world.clock.sleep(world.blockMs);
  }
}

/** Syncs until every payment in the store has a final status, and records those statuses, the balances and the history. */
async function awaitEnds(session: Session): Promise<void> {
  const { wallet, world } = session;
  await resumeCancellations(session);
  const { requests, keysByPaymentId } = world.history;
  const keys = new Set(
    requests.filter(({ store }) => store === session.parts.store).map(({ intent }) => intent.key),
  );
  const chosenIds = [...keysByPaymentId].filter(([, key]) => keys.has(key)).map(([id]) => id);
  const pending = new Set([...keys, ...chosenIds]);
  const startedAt = world.clock.now();
  for (let pause = world.blockMs; ; pause *= 2) {
    await session.attempt("sync", () => wallet.sync());
    for (const { id } of wallet.openPayments) pending.add(id);
    let limit = MAX_LEASE_WAIT_MS;
    for (const id of pending) {
      const state = (await session.lookUp(id))?.status.state;
      if (state === undefined || ["paid", "void", "undecided"].includes(state)) pending.delete(id);
      else if (state !== "waiting") limit = MAX_WAIT_MS;
    }
    if (pending.size === 0) {
      await recordEntries(session, true);
      await recordFinalViews(session);
      return recordLookups(session);
    }
    if (world.clock.now() > startedAt + limit)
      return session.fail("neverEnds", `"${[...pending].join('", "')}" never ends`);
    await world.clock.sleep(pause);
  }
}
