import type { NativeWallet, PageSnapshot } from "@mobilecoin-ts/client/react-native";
import { useEffect, useState } from "react";

export type Payment = NativeWallet["openPayments"][number];
type HistoryPage = Awaited<ReturnType<NativeWallet["history"]>>;
export type HistoryEntry = HistoryPage["entries"][number];

/** Returns the wallet's current state, and polls the network while the component is mounted. */
export function useWallet(wallet: NativeWallet) {
  const [snapshot, setSnapshot] = useState(wallet.snapshot);
  // The event stream starts with the status of each open payment.
  const [payments, setPayments] = useState(new Map<string, Payment>());
  const [isOffline, setOffline] = useState(false);
  const [error, setError] = useState<unknown>();

  useEffect(() => {
    const unmounted = new AbortController();
    async function follow() {
      for await (const event of wallet.events({ signal: unmounted.signal })) {
        if (event.type === "payment") setPayments((all) => new Map(all).set(event.payment.id, event.payment));
        if (event.type === "unreachable") setOffline(true);
        if (event.type === "endpoint" && event.healthy) setOffline(false);
        if (event.type === "snapshot") {
          setOffline(false);
          setSnapshot(event.snapshot);
        }
      }
    }
    follow().catch((failure) => unmounted.signal.aborted || setError(failure));
    return () => unmounted.abort();
  }, [wallet]);

  return { snapshot, payments, isOffline, error };
}

/** Returns the newest `limit` history entries, and reads them again for each new snapshot. */
export function useHistory(wallet: NativeWallet, snapshot: PageSnapshot, limit: number) {
  const [history, setHistory] = useState<HistoryPage>();
  useEffect(() => {
    if (snapshot.blockCount === 0n) return;
    let isCurrent = true;
    wallet.history({ limit }).then(
      (page) => isCurrent && setHistory(page),
      // The wallet is closed or offline. The next snapshot loads the history again.
      () => {},
    );
    return () => {
      isCurrent = false;
    };
  }, [wallet, snapshot, limit]);
  return history;
}

/** Returns an address as a printable code, or undefined until the wallet has encoded it. */
export function useAddressCode(wallet: NativeWallet, address: NativeWallet["address"] | undefined) {
  const [code, setCode] = useState<string>();
  useEffect(() => {
    if (address === undefined) return;
    wallet.encodePrintable({ kind: "publicAddress", address }).then(setCode, console.warn);
  }, [wallet, address]);
  return code;
}
