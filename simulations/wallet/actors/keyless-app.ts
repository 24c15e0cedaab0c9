/** An app on one store that never passes an idempotency key. */
import { type Payment, SdkError } from "@mobilecoin-ts/sdk";
import type { TransferIntent } from "../oracle/intent.ts";
import { PAYEES } from "../world/parties.ts";
import type { Cast } from "./cast.ts";
import type { Outcome, Session } from "./session.ts";

const MAX_ATTEMPTS = 4;

const TIMED_OUT = new SdkError("OutcomeUnknown", "the app stopped waiting");

/**
 * Pays an order, and retries it after every error and after a crash during `pay`, in any process of the store. If the
 * first attempt succeeds, the same wallet object sometimes pays a second, equal order.
 */
export async function runKeylessApp(cast: Cast): Promise<void> {
  const { world, invoices } = cast;
  const { device } = cast.pickSigner();
  const { store } = device;
  const order = invoices.create("keyless", [world.random.pick(PAYEES)]);
  let hasResult = false;

  const pay = async (session: Session, label: string) => {
    session.request(order);
    const options = world.random.once(2) ? { resubmitInterval: 2 * world.blockMs } : {};
    return session.attempt(`${label} "${order.key}"`, () =>
      session.wallet.pay(invoices.payeesOf(order), options),
    );
  };
  const attempt = async (session: Session) => {
    const { value: payment } = await pay(session, "pay without a key");
    if (payment === undefined) return;
    hasResult = true;
    // The app sometimes gives up waiting, and then retries.
    const timeout = new AbortController();
    if (world.random.once(3)) timeout.abort(TIMED_OUT);
    const { value: blockIndex } = await session.attempt("confirmed()", () =>
      payment.confirmed({ signal: timeout.signal }),
    );
    hasResult = blockIndex !== undefined;
    if (blockIndex === undefined) return;
    session.recordPaid(order, blockIndex);
    if (world.random.once(2)) await repeatOrder(session, order, payment.id, () => pay(session, "repeat"));
  };

  // A lost store needs a key, so the app stops with it.
  for (let count = 0; count < MAX_ATTEMPTS && !hasResult && device.store === store; count++) {
    await world.random.pick(device.programs).run(attempt);
    await world.sleepUpTo(2);
  }
}

/** Pays a second order that equals a confirmed one. Only a fault may keep it from being paid. */
async function repeatOrder(
  session: Session,
  order: TransferIntent,
  firstId: string,
  pay: () => Promise<Outcome<Payment>>,
): Promise<void> {
  const repeat = { key: order.key, isConfirmed: false };
  session.world.history.repeats.push(repeat);
  const { value: payment, code } = await pay();
  if (code === "RepeatedPayment" || payment?.id === firstId)
    session.fail("blocked", `the deliberate repeat of "${order.key}" was not sent`);
  if (payment === undefined) return;
  const { value: blockIndex } = await session.attempt("confirmed()", () => payment.confirmed());
  repeat.isConfirmed = blockIndex !== undefined;
}
