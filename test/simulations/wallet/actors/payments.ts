/** Operations that pay invoices. */
import type { TransferIntent } from "../oracle/intent.ts";
import { openHelperWallet } from "../world/open-wallet.ts";
import { PAYEES } from "../world/parties.ts";
import { createGift } from "./gifts.ts";
import { describeOptions, type Invoices, isGift } from "./invoices.ts";
import type { Session } from "./session.ts";

const MAX_SEND_ATTEMPTS = 4;

/** Makes the payment that an intent describes and waits for the outcome. Returns the error code if it fails. */
export async function payAndConfirm(
  session: Session,
  invoices: Invoices,
  intent: TransferIntent,
): Promise<string | undefined> {
  if (isGift(intent)) return (await createGift(session, intent)).code;
  const options = session.world.faults.isActive
    ? invoices.optionsFor(intent)
    : { idempotencyKey: intent.key };
  const call = () => session.wallet.pay(invoices.payeesOf(intent), { ...options, ...waitOptions(session) });
  return (await session.complete(intent, `pay${describeOptions(options)}`, call)).code;
}

/** Pays an invoice, and sometimes retries after a failure, as an application would. */
export async function pay(session: Session, invoices: Invoices): Promise<void> {
  const intent = invoices.pick();
  const code = await payAndConfirm(session, invoices, intent);
  if (code !== undefined && session.world.random.once(2)) await payAndConfirm(session, invoices, intent);
}

/**
 * Makes two concurrent payment calls. If they use the same idempotency key with different terms, at most one call may
 * succeed.
 */
export async function payConcurrently(session: Session, invoices: Invoices): Promise<void> {
  const intents = [invoices.pick(), invoices.pick()].filter((intent) => !isGift(intent));
  const outcomes = await Promise.all(
    intents.map((intent) => {
      const options = invoices.optionsFor(intent);
      return session.start(intent, `pay${describeOptions(options)}`, () =>
        session.wallet.pay(invoices.payeesOf(intent), options),
      );
    }),
  );
  const [first, second] = intents.filter((_, i) => outcomes[i]?.code === undefined);
  if (first !== second && first?.key === second?.key) {
    session.fail(
      "keyReuseAccepted",
      `concurrent calls with different terms both succeeded for "${first?.key}"`,
    );
  }
  await Promise.all(outcomes.map(({ value }, i) => value && session.confirm(intents[i]!, value)));
}

export async function payWithEmptyKey(session: Session, invoices: Invoices): Promise<void> {
  const { wallet, world } = session;
  const intent = invoices.create("empty-key", [world.random.pick(PAYEES)]);
  const method = world.random.pick(["pay", "prepare"] as const);
  const call = () => wallet[method](invoices.payeesOf(intent), { idempotencyKey: "" });
  const { code } = await session.attemptFor(intent, `${method} with an empty key`, call);
  if (code === undefined) session.fail("emptyKeyAccepted", `${method}() accepted an empty idempotency key`);
}

/**
 * Prepares the payment for an invoice, and sometimes exports its transaction. Then randomly submits the payment,
 * discards it, submits and discards it, or abandons it.
 */
export async function prepare(session: Session, invoices: Invoices): Promise<void> {
  const { wallet, world } = session;
  const intent = invoices.pick();
  if (isGift(intent)) return;
  const options = invoices.optionsFor(intent);
  const label = `prepare${describeOptions(options)}`;
  const { value: payment } = await session.start(intent, label, () =>
    wallet.prepare(invoices.payeesOf(intent), options),
  );
  if (payment === undefined) return;
  if (world.random.once(2)) {
    const { value: built } = await session.attempt("transaction()", () => wallet.transaction(payment.id));
    if (built !== undefined && "tx" in built) world.expose(session.parts.store, built.tx.prefix, built.tx);
  }
  await world.sleepUpTo(3);
  const action = world.random.pick(["submit", "submit", "submit", "discard", "discard", "both", "forget"]);
  await Promise.all([
    ["submit", "both"].includes(action) &&
      session.complete(intent, "submit", () => wallet.submit(payment, waitOptions(session))),
    ["discard", "both"].includes(action) && session.start(intent, "discard", () => wallet.discard(payment)),
  ]);
}

/** Makes the wallet adopt a transaction that another program built for the same account. */
export async function adopt(session: Session, invoices: Invoices): Promise<void> {
  const { wallet, world } = session;
  const intent = invoices.create("adopted", [world.random.pick(PAYEES)]);
  const { value: built } = await session.attempt("building a transaction to adopt", async () => {
    await using builder = await openHelperWallet(world, world.account);
    return await builder.transaction((await builder.prepare(invoices.payeesOf(intent))).id);
  });
  if (built === undefined || !("tx" in built)) return;
  const isSent = world.random.once(2);
  session.request(intent);
  world.expose("builder", built.tx.prefix, built.tx);
  if (isSent && world.random.once(2)) world.ledger.submit(built.tx);
  await world.sleepUpTo(2);
  const { value: payment } = await session.start(intent, "adopt", () =>
    wallet.adopt(intent.key, built.tx, { isSent }),
  );
  if (payment === undefined) return;
  if (isSent) await session.confirm(intent, payment);
  else if (world.random.once(3)) await session.start(intent, "discard", () => wallet.discard(payment));
  else await session.complete(intent, "submit", () => wallet.submit(payment));
}

/**
 * Pays without an idempotency key, and retries if the error's `retryable` flag or its outcome allows that. Each call is a new
 * payment.
 */
export async function payWithoutKey(session: Session, invoices: Invoices): Promise<void> {
  const intent = invoices.create("keyless", [session.world.random.pick(PAYEES)]);
  const send = () => session.wallet.pay(invoices.payeesOf(intent), waitOptions(session));
  session.request(intent);
  for (let attempt = 0; attempt < MAX_SEND_ATTEMPTS; attempt++) {
    const call = async () => (await send()).confirmed();
    const {
      value: blockIndex,
      retryable,
      isUnpaid,
    } = await session.attempt(`pay without a key "${intent.key}"`, call);
    if (blockIndex !== undefined) session.recordPaid(intent, blockIndex);
    if (!retryable && !isUnpaid) return;
  }
}

/** Merges outputs until one of them is worth more than any initial output. */
export async function merge(session: Session): Promise<void> {
  const { wallet, world } = session;
  await session.attempt("merge", async () => {
    for await (const { fee, approve } of wallet.merge({ amount: 1_500_000n, outputs: 1 })) {
      const key = `merge#${world.history.requests.length}`;
      const intent = { key, terms: { kind: "merge", fee } } as const;
      if ((await session.complete(intent, "merge", approve)).code !== undefined) return;
    }
  });
}

/**
 * Returns the options for waiting on a payment. The options sometimes shorten the resubmission interval, because the
 * default interval is longer than a transaction's lifetime in this simulation.
 */
function waitOptions({ world }: Session) {
  return world.random.once(2) ? { resubmitInterval: 2 * world.blockMs } : {};
}
