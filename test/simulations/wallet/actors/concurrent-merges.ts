import type { TransferIntent } from "../oracle/intent.ts";
import { PAYEES } from "../world/parties.ts";
import type { Cast } from "./cast.ts";
import type { Session } from "./session.ts";

/** More than the outputs that fit in one transaction, and less than a third of `FRAGMENTED_COINS`. */
const WITHDRAWAL = 5_500_000n;

/**
 * Confirms three reviewed withdrawals that each need a merge, from the programs of one store. The funds suffice and the run
 * has no faults, so all of them must be paid.
 */
export async function withdrawConcurrently(cast: Cast): Promise<void> {
  const { world } = cast;
  const span = world.random.pick([0, 1, 4]);
  await Promise.all(
    PAYEES.map(async (holder, i) => {
      const legs = [{ holder, tokenId: 0n, value: WITHDRAWAL + BigInt(i) }];
      const intent = { key: cast.uniqueKey("withdrawal"), terms: { kind: "transfer", legs } } as const;
      const program = cast.pickSigner();
      const approval = await program.run(({ wallet }) => wallet.quote(cast.invoices.payeesOf(intent)));
      if (span > 0) await world.sleepUpTo(span);
      if (approval !== undefined) await program.run((session) => withdraw(cast, session, intent, approval));
    }),
  );
}

async function withdraw(
  cast: Cast,
  session: Session,
  intent: TransferIntent,
  { merges, fee }: { readonly merges: number; readonly fee: bigint },
): Promise<void> {
  for (let i = 0; i < merges; i++)
    session.request({ key: cast.uniqueKey("merge"), terms: { kind: "merge", fee } });
  const options = { idempotencyKey: intent.key, maxFee: fee, savesCall: { merges, onSaved: () => {} } };
  const { code } = await session.complete(intent, `pay after ${merges} merges`, () =>
    session.wallet.pay(cast.invoices.payeesOf(intent), options),
  );
  if (code !== undefined)
    session.fail("blocked", `"${intent.key}" fails with ${code}, although the funds suffice`);
}
