import { useEffect } from "preact/hooks";
import { useAccount, useSession } from "../index.ts";
import { isJournaled, type SpendIntent, SpendIntents } from "./spend-intents.ts";

const byWallet = new WeakMap<object, SpendIntents>();

/** Returns the current account's intents. */
export function useIntents(): SpendIntents {
  const { vault, network } = useSession();
  const account = useAccount();
  const intents =
    byWallet.get(account.wallet) ?? new SpendIntents(vault, account, `${account.id} ${network.chainId}`);
  byWallet.set(account.wallet, intents);
  return intents;
}

/** Returns the spends that the user has confirmed in any tab, and that the account's view does not have. */
export function useUnjournaled(): readonly SpendIntent[] {
  const intents = useIntents();
  const { payments, asOf } = useAccount().view.value;
  useEffect(() => void intents.poll(), [intents, asOf]);
  return intents.all.value.filter((intent) => !isJournaled(intent, payments));
}
