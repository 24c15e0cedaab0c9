import { useEffect, useState } from "preact/hooks";
import { useAccount, useSession } from "./context.ts";
import type { OpenAccount, Session } from "./session.ts";

/**
 * Creates a hook for a resource that is opened once per account, such as part of the user's data. The hook returns the
 * current account's resource, or undefined while it loads.
 */
export function perAccount<T>(
  open: (session: Session, account: OpenAccount) => Promise<T>,
): () => T | undefined {
  const opened = new WeakMap<OpenAccount["wallet"], Promise<T>>();
  return () => {
    const session = useSession();
    const account = useAccount();
    const [found, setFound] = useState<T | undefined>();
    useEffect(() => {
      let isCurrent = true;
      const opening = opened.get(account.wallet) ?? open(session, account);
      opened.set(account.wallet, opening);
      opening.then(
        (value) => isCurrent && setFound(value),
        // If the vault was locked, the session ends too.
        () => opened.delete(account.wallet),
      );
      return () => {
        isCurrent = false;
        setFound(undefined);
      };
    }, [account.wallet]);
    return found;
  };
}
