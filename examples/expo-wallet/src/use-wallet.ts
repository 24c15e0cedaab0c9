import type { NativeWallet, PageSnapshot } from "mobilecoin-ts/sdk/react-native";
import { useEffect, useState } from "react";

export type Payment = NativeWallet["openPayments"][number];
export type Activity = Awaited<ReturnType<PageSnapshot["activity"]>>;

/** Returns the wallet's current state, and polls the network while the component is mounted. */
export function useWallet(wallet: NativeWallet) {
  const [snapshot, setSnapshot] = useState(wallet.snapshot);
  const [activity, setActivity] = useState<Activity>();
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

  useEffect(() => {
    let isCurrent = true;
    snapshot.activity().then(
      (entries) => isCurrent && setActivity(entries),
      // The WebView was restarted. The next snapshot loads the activity again.
      () => {},
    );
    return () => {
      isCurrent = false;
    };
  }, [snapshot]);

  return { snapshot, activity, payments, isOffline, error };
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
