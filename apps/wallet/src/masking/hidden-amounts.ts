import { amount } from "@mobilecoin-ts/ui/format";
import { signal } from "@preact/signals";
import { type Session, useSession } from "../session/index.ts";

/** The session in which the user revealed hidden amounts. The next session hides them again. */
const revealedIn = signal<Session | undefined>(undefined);

/** The text that replaces a hidden figure. */
export const MASK = "••••";

export interface HiddenAmounts {
  readonly areHidden: boolean;
  /** Reveals amounts for the rest of this session. */
  readonly show: () => void;
  /** Hides amounts in this and future sessions. */
  readonly hide: () => Promise<void>;
  /** Shows amounts in this and future sessions. */
  readonly stopHiding: () => Promise<void>;
}

/** Returns whether amounts are currently masked with dots. */
export function areAmountsHidden(session: Session): boolean {
  return session.settings.values.value.hidesBalances && revealedIn.value !== session;
}

/** Returns whether amounts are masked with dots, and functions that change the setting. */
export function useHiddenAmounts(): HiddenAmounts {
  const session = useSession();
  return {
    areHidden: areAmountsHidden(session),
    show: () => {
      revealedIn.value = session;
    },
    hide: async () => {
      revealedIn.value = undefined;
      await session.settings.change({ hidesBalances: true });
    },
    stopHiding: () => session.settings.change({ hidesBalances: false }),
  };
}

/** Returns the function that formats an amount for a sentence or a label, masked with dots while amounts are hidden. */
export function useMaskableAmount(): typeof amount {
  return useHiddenAmounts().areHidden ? (_, { symbol }) => `${MASK}\u00a0${symbol}` : amount;
}
