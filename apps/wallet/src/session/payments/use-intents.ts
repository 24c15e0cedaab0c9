import { useEffect } from "preact/hooks";
import { useAccount, useSession } from "../index.ts";
import type { OpenAccount, Session } from "../session.ts";
import { isJournaled, type SpendIntent, SpendIntents } from "./spend-intents.ts";

const byWallet = new WeakMap<object, SpendIntents>();

/** Returns an account's intents, which all pages share. */
export function getIntents({ vault, network }: Session, account: OpenAccount): SpendIntents {
  const intents =
    byWallet.get(account.wallet) ?? new SpendIntents(vault, account, `${account.id} ${network.chainId}`);
  byWallet.set(account.wallet, intents);
  return intents;
}

/** Returns the current account's intents. */
export function useIntents(): SpendIntents {
  return getIntents(useSession(), useAccount());
}

/**
 * Returns the spends that the user has confirmed in any tab, and that the account's view does not have.
 *
 * @param account defaults to the current account
 */
export function useUnjournaled(account?: OpenAccount): readonly SpendIntent[] {
  const session = useSession();
  const spender = account ?? session.account.value;
  const intents = getIntents(session, spender);
  const { payments, asOf } = spender.view.value;
  useEffect(() => void intents.poll(), [intents, asOf]);
  return intents.all.value.filter((intent) => !isJournaled(intent, payments));
}
