import { toast } from "@mobilecoin-ts/ui";
import { useEffect, useState } from "preact/hooks";
import { type PagePayment, useAccount, useSession } from "../session/index.ts";
import { findPayer } from "../session/payments/find-payer.ts";
import { messages } from "./messages.ts";

/**
 * Returns a payment, and reads it from the journal if the view lacks it. If it belongs to another account, this selects
 * that account. `isMissing` is false until every account has been searched.
 */
export function usePayment(id: string): {
  readonly payment: PagePayment | undefined;
  readonly isMissing: boolean;
} {
  const session = useSession();
  const { id: accountId, view } = useAccount();
  const [searched, setSearched] = useState<string>();
  const payment = view.value.payments.get(id);
  const target = `${accountId} ${id}`;
  useEffect(() => {
    if (payment !== undefined) return;
    let isCurrent = true;
    const search = async () => {
      const payer = await findPayer(session, id);
      if (payer === undefined || payer.id === accountId) return setSearched(target);
      if (!isCurrent) return;
      await session.chooseAccount(payer.id);
      toast(messages.switchedTo(session.account.value.name));
    };
    // The page keeps waiting, and retries after the next sync.
    search().catch(() => {});
    return () => {
      isCurrent = false;
    };
  }, [target, view.value.asOf]);
  return { payment, isMissing: payment === undefined && searched === target };
}
