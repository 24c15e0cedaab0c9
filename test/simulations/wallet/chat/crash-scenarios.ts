import type { Device } from "./device.ts";
import { GROUP } from "./messenger.ts";
import type { Stage } from "./tab.ts";

/** One operation without faults, whose tab crashes after `step` crash opportunities. */
export interface CrashScenario {
  readonly operation: "payment" | "cancellation";
  readonly step: number;
}

export async function playCrash(
  { world }: Stage,
  payer: Device,
  payee: Device,
  { operation, step }: CrashScenario,
): Promise<void> {
  const tab = payer.open();
  await Promise.all([tab.shareAddress(), payee.open().shareAddress()]);
  const { conversation } = await tab.read(GROUP);
  const review = await conversation.review({ to: payee.user, amount: 1000n });

  if (operation === "payment") {
    tab.process.dieIn(step);
    await tab.attempt("confirm", () => tab.confirm(GROUP, review));
  } else {
    // The payment lands unless its cancellation lands first.
    payer.holdBlocks = 12;
    void tab.attempt("confirm", () => tab.confirm(GROUP, review));
    await world.clock.sleep(4 * world.blockMs);
    const cancel = (await tab.read(GROUP)).conversation.bubbles[0]?.actions.cancel;
    if (cancel === undefined) throw new Error("the held payment has no cancel action");
    tab.process.dieIn(step);
    await tab.attempt("cancel", cancel);
  }
  tab.process.dieIn(Infinity);
}
