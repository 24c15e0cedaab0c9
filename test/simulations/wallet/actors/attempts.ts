/** Operations that depend on the identity of a payment or of one of its attempts. */
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { txHash } from "@mobilecoin-ts/transaction";
import { paysExactly, type TransferIntent } from "../oracle/intent.ts";
import { PAYEES } from "../world/parties.ts";
import type { Cast } from "./cast.ts";
import type { Invoices } from "./invoices.ts";
import { payAndConfirm } from "./payments.ts";
import type { Session } from "./session.ts";

/** The number of times that a program checks whether a payment is waiting. */
const WAITING_CHECKS = 12;

/** Pays the same amount to two payees at the same time, so that both payments often land in one block. */
export async function payEqualAmounts(cast: Cast): Promise<void> {
  const first = cast.invoices.create("twin", [PAYEES[0]!]);
  const legs = first.terms.legs.map((leg) => ({ ...leg, holder: PAYEES[1]! }));
  const second: TransferIntent = { key: `${first.key}b`, terms: { kind: "transfer", legs } };
  cast.world.delayBlock(4);
  await Promise.all(
    [first, second].map((intent) =>
      cast.pickSigner().run((session) => payAndConfirm(session, cast.invoices, intent)),
    ),
  );
}

/** Builds a payment with two fees, submits one of the attempts, and checks that no other transaction is proposed. */
export async function submitOneAttempt(session: Session, invoices: Invoices): Promise<void> {
  const { wallet, world } = session;
  const intent = invoices.create("exact", [world.random.pick(PAYEES)]);
  const built = [];
  for (const fee of [150n, 250n]) {
    const { value: payment } = await session.start(intent, `prepare {fee:${fee}}`, () =>
      wallet.prepare(invoices.payeesOf(intent), { idempotencyKey: intent.key, fee }),
    );
    if (payment?.txHash === undefined) return;
    built.push({ payment, attempt: payment.txHash });
    // An exported attempt stays valid after a rebuild.
    await session.attempt("transaction()", () => wallet.transaction(payment.id));
  }
  await world.sleepUpTo(2);
  const { payment, attempt } = world.random.pick(built);
  world.eavesdroppers.push((prefix, signed) => {
    if (signed && paysExactly(prefix, intent.terms.legs) && bytesToHex(txHash(signed)) !== attempt)
      session.fail("wrongAttempt", `${world.nameOf(prefix)} is not the submitted attempt of "${intent.key}"`);
  });
  await session.complete(intent, "submit {attempt}", () => wallet.submit(payment, { attempt }));
}

/**
 * Starts a payment while another one is pending. If it waits for change, a program on the same store discards it. After
 * a successful discard, it must never be sent.
 */
export async function discardWaiting(cast: Cast): Promise<void> {
  const { world, invoices } = cast;
  const payer = cast.pickSigner();
  const [ahead, intent] = [invoices.create("ahead", [PAYEES[0]!]), invoices.create("queued", [PAYEES[1]!])];
  const discard = async (session: Session) => {
    for (let check = 0; check < WAITING_CHECKS; check++) {
      await world.sleepUpTo(0.5);
      const payment = await session.lookUp(intent.key);
      if (payment === undefined) continue;
      if (payment.status.state !== "waiting") return;
      if (world.random.once(2)) await world.sleepUpTo(1);
      const { value } = await session.start(intent, "discard", () => session.wallet.discard(payment));
      if (value?.status.state === "void" && value.status.reason === "discarded")
        world.history.discarded.push(intent);
      return;
    }
  };
  world.delayBlock(world.random.below(5));
  await Promise.all([
    payer.run((session) => Promise.all([ahead, intent].map((one) => payAndConfirm(session, invoices, one)))),
    world.random.pick(payer.device.programs).run(discard),
  ]);
}
