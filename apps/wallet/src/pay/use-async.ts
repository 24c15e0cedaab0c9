import { useEffect, useRef } from "preact/hooks";
import { useAccount } from "../session/index.ts";

export interface AsyncReads {
  /** Reads the data, and may use the network. */
  readonly load: () => void;
  /** Reads the data as of the last sync. It must not use the network or clear a failure, because a payment triggers it. */
  readonly update: () => void;
}

/**
 * Loads the account's gifts or offers on mount and after each sync that follows a failure, and updates them whenever
 * the balances change.
 *
 * @param source the data source. Changing it triggers an immediate reload.
 */
export function useAsync({ load, update }: AsyncReads, source: unknown, hasFailed: boolean): void {
  // Every change in the status of a gift or offer also changes a balance.
  const { balances, asOf } = useAccount().view.value;
  const balancesAtMount = useRef(balances);
  useEffect(load, [source, hasFailed && asOf]);
  useEffect(() => {
    if (balances !== balancesAtMount.current) update();
  }, [balances]);
}
