import type { Plan } from "../plan.ts";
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
