import { createContext } from "preact";
import { useContext } from "preact/hooks";
import type { OpenAccount, Session } from "./session.ts";

const Context = createContext<Session | undefined>(undefined);

/** Provides a session to all nested screens. */
export const SessionProvider = Context.Provider;

/** Returns the current session. @throws Error if called outside a `SessionProvider` */
export function useSession(): Session {
  const session = useContext(Context);
  if (session === undefined) throw new Error("useSession must be called inside a SessionProvider");
  return session;
}

/** Returns the current account. Calling components re-render when another account is selected. */
export function useAccount(): OpenAccount {
  return useSession().account.value;
}

/** Returns the current account, followed by the other open accounts. All have their current names. */
export function useOpenAccounts(): readonly OpenAccount[] {
  const { account, accounts, openAccounts } = useSession();
  const others = accounts.value.flatMap(({ id, name }) => {
    const open = openAccounts.value.get(id);
    return open === undefined || id === account.value.id ? [] : { ...open, name };
  });
  return [account.value, ...others];
}
