import { PAYEES } from "../world/parties.ts";
import type { Cast } from "./cast.ts";
import type { Session } from "./session.ts";

/** Needs all of `ROUND_COINS`, and therefore one round of three merges. */
const AMOUNT = 11_500_000n;

const MAX_ATTEMPTS = 6;

/**
 * Approves the merges of one quote, and reviews the payment again after each crash or error. The approvals are recorded only
 * once, so the oracle reports any merge that a later review repeats.
 */
export async function mergeInRounds(cast: Cast): Promise<void> {
  const { world, invoices } = cast;
  const legs = [{ holder: world.random.pick(PAYEES), tokenId: 0n, value: AMOUNT }];
  const intent = { key: cast.uniqueKey("withdrawal"), terms: { kind: "transfer", legs } } as const;
  const [payee] = invoices.payeesOf(intent);
  if (payee === undefined) throw new Error("expected a withdrawal with a payee");
  const quote = await cast.pickSigner().run(async (session) => {
    const { value } = await session.attempt("quote", () => session.wallet.quote(payee));
    for (let i = 0; value !== undefined && i < value.merges; i++)
      session.request({ key: cast.uniqueKey("merge"), terms: { kind: "merge", fee: value.fee } });
    return value;
  });
  if (quote === undefined) return;

  const merge =
    ({ wallet }: Session) =>
    async () => {
      for await (const step of wallet.merge({ amount: AMOUNT }, { maxFee: quote.fee })) await step.approve();
    };
  const mergesFirst = world.random.once(2);
  const attempt = async (session: Session) => {
    if (mergesFirst) {
      const { code } = await session.attempt("merge", merge(session));
      if (code !== undefined) return { code };
    }
    const options = { idempotencyKey: intent.key, maxFee: quote.fee };
    const { value: review, code } = await session.attempt("review", () =>
      session.wallet.review(payee, options),
    );
    if (review === undefined) return { code };
    const outcome = await session.attemptFor(intent, "confirm", review.confirm);
    if (outcome.code === undefined && (await session.lookUp(intent.key))?.outcome !== "paid")
      session.fail("staleStatus", `"${intent.key}" is not paid after confirm() resolved`);
    return outcome;
  };
  for (let count = 0; count < MAX_ATTEMPTS; count++) {
    const isDone = await cast.pickSigner().run(async (session) => {
      const { code } = await attempt(session);
      if (code !== undefined && world.plan.faults.length === 0)
        session.fail(
          "blocked",
          `"${intent.key}" fails with ${code}, although it was only interrupted by crashes`,
        );
      return code === undefined;
    });
    if (isDone) return;
    await world.sleepUpTo(world.random.pick([1, 12]));
  }
}
