import { useEffect, useState } from "preact/hooks";
import { type AccountPart, loadPart } from "./account-parts.ts";
import { useAccount, useSession } from "./context.ts";
import type { OpenAccount, Session } from "./session.ts";

/**
 * Creates a hook for a resource that is opened once per account, such as part of the user's data. The hook returns the
 * current account's resource, or undefined until it is open. If it cannot be opened, the frame shows an error for `part`.
 */
export function perAccount<T>(
  part: AccountPart,
  open: (session: Session, account: OpenAccount) => Promise<T>,
): () => T | undefined {
  const opened = new WeakMap<OpenAccount["wallet"], Promise<T>>();
  const openOnce = async (session: Session, account: OpenAccount) => {
    const opening = opened.get(account.wallet) ?? open(session, account);
    opened.set(account.wallet, opening);
    try {
      return await opening;
    } catch (error) {
      opened.delete(account.wallet);
      throw error;
    }
  };
  return () => {
    const session = useSession();
    const account = useAccount();
    const [found, setFound] = useState<T | undefined>();
    useEffect(() => {
      const stop = loadPart(part, () => openOnce(session, account), setFound);
      return () => {
        stop();
        setFound(undefined);
      };
    }, [account.wallet]);
    return found;
  };
}
