import type { Cast } from "./cast.ts";
import { payAndConfirm } from "./payments.ts";
import { KEY_ERROR_CODES, type Session } from "./session.ts";

/** The number of times that a program looks for the payment to cancel. */
const LOOKUPS = 8;

/** Pays an invoice, and cancels it from the same store. Other programs may pay the same key meanwhile and afterwards. */
export async function payAndCancel(cast: Cast): Promise<void> {
  const { world, invoices } = cast;
  const payer = cast.pickSigner();
  const intent = invoices.pick();
  const cancelOnceStored = async (session: Session) => {
    for (let lookup = 0; lookup < LOOKUPS; lookup++) {
      await world.sleepUpTo(1);
      if ((await session.lookUp(intent.key)) === undefined) continue;
      const code = await cancel(session, intent.key);
      if (code === undefined || KEY_ERROR_CODES.includes(code) || world.random.once(2)) return;
    }
  };
  world.delayBlock(world.random.below(5));
  await Promise.all([
    payer.run((session) => payAndConfirm(session, invoices, intent)),
    world.random.pick(payer.device.programs).run(cancelOnceStored),
  ]);
}

/** Cancels a payment and records the result. Returns the error code if the call fails. */
export async function cancel(session: Session, key: string): Promise<string | undefined> {
  const { wallet } = session;
  session.request({ key: `cancel ${key}`, terms: { kind: "cancellation", of: key } });
  session.log(`cancel "${key}"`);
  const { value: payment, code } = await session.attempt(`cancel "${key}"`, () => wallet.cancel(key));
  if (payment?.outcome === "unknown")
    session.fail("staleStatus", `"${key}" is unknown after cancel() resolved`);
  if (payment !== undefined) await session.lookUp(key);
  return code;
}
