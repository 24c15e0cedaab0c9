import type { OpenAccount, Session } from "../session.ts";
import { getIntents } from "./use-intents.ts";

/**
 * Returns the account that has a payment, in its journal or as a spend that the user has confirmed. Two accounts can
 * try to claim one gift under the same id, so the current account comes first.
 *
 * @throws a store's errors, because the payment may be in the account that could not be read
 */
export async function findPayer(session: Session, id: string): Promise<OpenAccount | undefined> {
  const current = session.account.value;
  if (await hasPayment(session, current, id)) return current;

  for (const account of await session.openAll()) {
    if (account.id !== current.id && (await hasPayment(session, account, id))) return account;
  }
  return undefined;
}

async function hasPayment(session: Session, account: OpenAccount, id: string): Promise<boolean> {
  // A spend loses its intent only after the journal has it, so reading in this order cannot miss both.
  const intents = getIntents(session, account);
  await intents.refresh();
  if (intents.all.value.some((intent) => intent.id === id)) return true;

  await account.payments.read(id);
  return account.view.value.payments.has(id);
}
