import { go, toast } from "@mobilecoin-ts/ui";
import { useEffect } from "preact/hooks";
import { areAmountsHidden } from "../masking/hidden-amounts.ts";
import { useAccount, useSession } from "../session/index.ts";
import { watchIncomingPayments } from "./incoming-payments.ts";
import { messages } from "./messages.ts";
import { PaymentNotifier } from "./payment-notifier.ts";
import { summarize } from "./payment-summary.ts";
import { showSystemNotification } from "./system-notifications.ts";
import { claimAcrossTabs } from "./tab-claim.ts";

/** Announces the current account's incoming payments while it is mounted. It renders nothing. */
export function PaymentNotifications() {
  const session = useSession();
  const { id, view } = useAccount();
  useEffect(() => {
    const { network, settings } = session;
    // Entry ids are unique only within an account.
    const open = (path: string) => session.account.value.id === id && go(path);
    const notifier = new PaymentNotifier({
      isVisible: () => document.visibilityState === "visible",
      claim: (name) => claimAcrossTabs(`${network.chainId} ${id} ${name}`),
      showToast: (payments) => {
        const { text, path } = summarize(payments, network, areAmountsHidden(session));
        toast(text, { label: messages.view, onClick: () => open(path) });
      },
      showSystemNotification: (payments) => {
        // Revealing balances in the app does not reveal them on the lock screen.
        const { text, path } = summarize(payments, network, settings.values.value.hidesBalances);
        const onClick = () => {
          focus();
          open(path);
        };
        // If this fails, the toast still appears when the user returns.
        showSystemNotification(text, onClick).catch(() => {});
      },
    });
    const flush = () => void notifier.flush();
    document.addEventListener("visibilitychange", flush);
    const unsubscribe = watchIncomingPayments(view, (payments) => void notifier.notify(payments));
    return () => {
      unsubscribe();
      document.removeEventListener("visibilitychange", flush);
    };
  }, [session, id, view]);
  return null;
}
