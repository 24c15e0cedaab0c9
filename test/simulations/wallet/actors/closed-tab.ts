import { equalBytes } from "@mobilecoin-ts/crypto";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import type { Plan } from "../plan.ts";
import type { World } from "../world/world.ts";
import { cancel } from "./cancels.ts";
import type { Cast } from "./cast.ts";
import { payAndConfirm } from "./payments.ts";
import { recordEntries } from "./read-entries.ts";

/** The time for the open tab to see a payment, wait for its sender, and have it confirmed. */
const DEADLINE_MS = 20_000;

/** Returns a plan with two tabs and no faults. No transaction expires, so a payment ends only if a tab sends it. */
export function planTwoTabs(plan: Plan): Plan {
  return { ...plan, features: new Set(["secondProcess"]), faults: [], tombstoneDistance: 1_000n };
}

/**
 * Closes a tab after `steps` crash opportunities of its payment. The other tab only follows its events, and must report the
 * payment as paid if it was stored.
 */
export async function payAndCloseTab({ world, invoices, programs }: Cast, steps: number): Promise<void> {
  const [closing, staying] = programs;
  if (closing === undefined || staying === undefined) throw new Error("the plan has only one tab");
  const intent = invoices.pick();
  await closing.run((session) => session.wallet.sync());
  await staying.run(async (session) => {
    const finished = new AbortController();
    let shown: string | undefined;
    const following = (async () => {
      for await (const event of session.wallet.events({ signal: finished.signal }))
        if (event.type === "payment") shown = event.payment.status.state;
    })();

    closing.crashIn(steps);
    await closing.run((payer) => payAndConfirm(payer, invoices, intent));
    closing.cancelScheduledCrash();
    await world.clock.sleep(DEADLINE_MS);
    finished.abort();
    await following;

    const stored = (await session.lookUp(intent.key))?.status.state;
    for (const state of [shown, stored]) {
      if (state !== undefined && state !== "paid")
        session.fail("neverEnds", `"${intent.key}" is still ${state} after its tab has closed`);
    }
    session.recordSnapshot();
    await recordEntries(session, true);
  });
}

/** A handshake that lasts longer than the other tab waits before it takes a payment over. */
export const SLOW_HANDSHAKE_MS = 15_000;

/** The time for a request that started just before the stop to reach a node. */
const IN_FLIGHT_MS = 1_000;

/**
 * Cancels a payment `delayMs` after it was requested, while a slow handshake makes another tab take it over. Neither tab may
 * send it after the stop.
 */
export async function cancelDuringTakeover(
  { world, invoices, programs }: Cast,
  delayMs: number,
): Promise<void> {
  const [paying, other] = programs;
  if (paying === undefined || other === undefined) throw new Error("the plan has only one tab");
  const intent = invoices.pick();
  const finished = new AbortController();
  await paying.run((session) => session.wallet.sync());
  const following = other.run(async ({ wallet }) => {
    for await (const _ of wallet.events({ signal: finished.signal }));
  });
  const payment = paying.run((session) => payAndConfirm(session, invoices, intent));
  await world.clock.sleep(delayMs);

  await paying.run(async (session) => {
    const stopped = await session.wallet[INTERNALS].stop(intent.key);
    const stoppedAt = world.clock.now();
    if (stopped !== undefined) await cancel(session, intent.key);
    await world.clock.sleep(2 * SLOW_HANDSHAKE_MS);
    const payee = stopped?.transactionOutputs.find(({ role }) => role === "payee")?.publicKey;
    const isLate = ({ at, tx }: World["proposals"][number]) =>
      at > stoppedAt + IN_FLIGHT_MS &&
      tx.prefix.outputs.some(({ publicKey }) => payee && equalBytes(publicKey, payee));
    if (world.proposals.some(isLate)) session.fail("staleStatus", `"${intent.key}" was sent after its stop`);
    session.recordSnapshot();
  });
  finished.abort();
  await Promise.all([following, payment]);
}
