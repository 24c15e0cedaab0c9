import { useEffect, useState } from "preact/hooks";
import { useAccount, useSession } from "../session/index.ts";
import type { Contact } from "../vault/records/contact-records.ts";

/** One of the user's accounts as a recipient. */
export type OwnAccount = Pick<Contact, "id" | "name" | "code">;

/** Returns the user's accounts other than the selected one, once the vault has derived their addresses. */
export function useOtherAccounts(): readonly OwnAccount[] {
  const { vault, network, accounts } = useSession();
  const current = useAccount();
  const [all, setAll] = useState<readonly OwnAccount[]>([]);
  useEffect(() => {
    let isCurrent = true;
    const lookups = accounts.value.map(async ({ id, name }) => ({
      id,
      name,
      code: await vault.addressOf(id, network),
    }));
    // A lookup fails if its account has just been removed or the vault has been locked.
    void Promise.allSettled(lookups).then((results) => {
      if (isCurrent)
        setAll(results.flatMap((result) => (result.status === "fulfilled" ? [result.value] : [])));
    });
    return () => {
      isCurrent = false;
    };
  }, [accounts.value]);
  return all.filter(({ id }) => id !== current.id);
}
