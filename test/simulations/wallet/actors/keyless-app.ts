/** An app on one store that passes an idempotency key only to pay an equal order on purpose. */
import { type Payment, type PayOptions, SdkError } from "@mobilecoin-ts/sdk";
import type { TransferIntent } from "../oracle/intent.ts";
import { PAYEES } from "../world/parties.ts";
import type { Cast } from "./cast.ts";
import type { Outcome, Session } from "./session.ts";

const MAX_ATTEMPTS = 4;

/** The time after a payment during which the SDK rejects an equal one. */
const RETRY_MS = 10 * 60_000;

const TIMED_OUT = new SdkError("OutcomeUnknown", "the app stopped waiting");

/**
 * Pays an order, and retries it in any process of the store: after every error, after a crash, and after it has given up
 * on a call without aborting it. Once the order is confirmed, the app sometimes pays a second, equal order with a key.
 */
export async function runKeylessApp(cast: Cast): Promise<void> {
  const { world, invoices } = cast;
  const { device } = cast.pickSigner();
  const { store } = device;
  const order = invoices.create("keyless", [world.random.pick(PAYEES)]);

  const pay = async (session: Session, label: string, key: Pick<PayOptions, "idempotencyKey"> = {}) => {
    session.request(order);
    const options = world.random.once(2) ? { resubmitInterval: 2 * world.blockMs } : {};
    return session.attempt(`${label} "${order.key}"`, () =>
      session.wallet.pay(invoices.payeesOf(order), { ...options, ...key }),
    );
  };
  const attempt = async (session: Session): Promise<boolean> => {
    const { value: payment } = await pay(session, "pay without a key");
    if (payment === undefined) return false;
    const timeout = new AbortController();
    if (world.random.once(3)) timeout.abort(TIMED_OUT);
    const { value: blockIndex } = await session.attempt("confirmed()", () =>
      payment.confirmed({ signal: timeout.signal }),
    );
    if (blockIndex === undefined) return false;
    session.recordPaid(order, blockIndex);
    const idempotencyKey = `random_${order.key.replace(/\D/g, "").padStart(32, "f")}`;
    if (world.random.once(2))
      await repeatOrder(session, order, payment.id, () => pay(session, "repeat", { idempotencyKey }));
    return true;
  };

  const deadline = world.clock.now() + RETRY_MS;
  const calls: Promise<unknown>[] = [];
  // A lost store needs a key, so the app stops with it.
  while (calls.length < MAX_ATTEMPTS && device.store === store && world.clock.now() < deadline) {
    const call = world.random.pick(device.programs).run(attempt);
    calls.push(call);
    const givesUp = world.random.once(2) ? [world.sleepUpTo(world.random.pick([1, 4]))] : [];
    if (await Promise.race([call, ...givesUp])) break;
    if (world.random.once(2)) await world.sleepUpTo(8);
  }
  await Promise.all(calls);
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
