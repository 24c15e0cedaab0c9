import { PAYEES } from "../world/parties.ts";
import type { Cast } from "./cast.ts";
import type { Session } from "./session.ts";

/** Needs all of `ROUND_COINS`, and therefore one round of three merges. */
const AMOUNT = 11_500_000n;

const MAX_ATTEMPTS = 6;

/**
 * Approves the merges of one quote, and retries after each crash or error. The approvals are recorded only once, so the
 * oracle reports any merge that a retry repeats.
 */
export async function mergeInRounds(cast: Cast): Promise<void> {
  const { world, invoices } = cast;
  const legs = [{ holder: world.random.pick(PAYEES), tokenId: 0n, value: AMOUNT }];
  const intent = { key: cast.uniqueKey("withdrawal"), terms: { kind: "transfer", legs } } as const;
  const payees = invoices.payeesOf(intent);
  const quote = await cast.pickSigner().run(async (session) => {
    const { value } = await session.attempt("quote", () => session.wallet.quote(payees));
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
  const attempt = async (session: Session, isRetry: boolean) => {
    if (mergesFirst) {
      const { code } = await session.attempt("merge", merge(session));
      if (code !== undefined) return { code };
    }
    const savesCall = { merges: mergesFirst ? 0 : quote.merges, isRetry, onSaved: () => {} };
    const options = { idempotencyKey: intent.key, maxFee: quote.fee, savesCall };
    return session.complete(intent, "pay after a round", () => session.wallet.pay(payees, options));
  };
  for (let count = 0; count < MAX_ATTEMPTS; count++) {
    const isDone = await cast.pickSigner().run(async (session) => {
      const { code } = await attempt(session, count > 0);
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
