import { useEffect, useState } from "preact/hooks";
import { type HistoryEntry, useAccount } from "../session/index.ts";

/** Returns the counterparty's address, if this device paid it or it is a contact's. A memo has only its hash. */
export function useAddress({ id, address, person }: HistoryEntry): string | undefined {
  const { wallet } = useAccount();
  const [paid, setPaid] = useState<{ readonly id: string; readonly code: string }>();
  useEffect(() => {
    if (address === undefined) return;
    wallet.encodePrintable({ kind: "publicAddress", address }).then(
      (code) => setPaid({ id, code }),
      // Encoding fails only if the wallet has been locked, which closes this screen.
      () => {},
    );
  }, [id, address === undefined]);
  return paid?.id === id ? paid.code : person?.code;
}
