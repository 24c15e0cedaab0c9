import { signal } from "@preact/signals";
import { type Session, useSession } from "../session/index.ts";

/** The session in which the user revealed hidden amounts. The next session hides them again. */
const shownIn = signal<Session | undefined>(undefined);

export interface HiddenAmounts {
  readonly areHidden: boolean;
  /** Reveals amounts for the rest of this session. */
  readonly show: () => void;
  /** Hides amounts in this and future sessions. */
  readonly hide: () => Promise<void>;
  /** Shows amounts in this and future sessions. */
  readonly stopHiding: () => Promise<void>;
}

/** Returns whether amounts are masked with dots, and functions that change the setting. */
export function useHiddenAmounts(): HiddenAmounts {
  const session = useSession();
  const { hidesBalances } = session.settings.values.value;
  return {
    areHidden: hidesBalances && shownIn.value !== session,
    show: () => {
      shownIn.value = session;
    },
    hide: async () => {
      shownIn.value = undefined;
      await session.settings.change({ hidesBalances: true });
    },
    stopHiding: () => session.settings.change({ hidesBalances: false }),
  };
}
